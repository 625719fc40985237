<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.orrery</groupId>
    <artifactId>orrery</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>integration-tests</artifactId>
  <description>Whole-server tests through real clients; crash and fault harness.</description>

  <dependencies>
    <dependency>
      <groupId>org.orrery</groupId>
      <artifactId>server</artifactId>
    </dependency>
    <dependency>
      <groupId>org.orrery</groupId>
      <artifactId>storage-engine</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.zaxxer</groupId>
      <artifactId>HikariCP</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.orrery</groupId>
      <artifactId>benchmarks</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <properties>
    <!-- -DskipITs leaves the tests of the packaged server out. -->
    <skipITs>false</skipITs>
    <server.cache>${project.build.directory}/servers.aot</server.cache>
  </properties>

  <build>
    <plugins>
      <!-- A first server makes the JVM's cache that the servers of tests start with. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>first-server</id>
            <phase>pre-integration-test</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${skipITs}</skip>
              <executable>java</executable>
              <classpathScope>test</classpathScope>
              <arguments>
                <argument>-Dorrery.server.flags=${test.compiler} -XX:AOTCacheOutput=${server.cache}</argument>
                <argument>-classpath</argument>
                <classpath/>
                <argument>org.orrery.it.harness.FirstServer</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Classes named …IT drive the packaged server: server/target/orrery.jar. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
          <!-- Tests that share a server once more, through a node of a cluster that does not lead. -->
          <execution>
            <id>through-a-follower</id>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
            <configuration>
              <includes>${it.follower}</includes>
              <!-- A second JVM would start a second cluster, which costs what it saves. -->
              <forkCount>1</forkCount>
              <reportsDirectory>${project.build.directory}/follower-reports</reportsDirectory>
              <systemPropertyVariables>
                <orrery.it.subject>follower</orrery.it.subject>
              </systemPropertyVariables>
            </configuration>
          </execution>
        </executions>
        <configuration>
          <argLine>${jvm.flags} ${jvm.pages} ${test.compiler} -XX:+UseSerialGC ${model.flags}</argLine>
          <excludedGroups>${test.omitted}</excludedGroups>
          <forkCount>${test.jvms}</forkCount>
          <forkedProcessTimeoutInSeconds>${test.seconds}</forkedProcessTimeoutInSeconds>
          <runOrder>alphabetical</runOrder>
          <trimStackTrace>false</trimStackTrace>
          <systemPropertyVariables>
            <orrery.server.flags>${test.compiler} -XX:AOTCache=${server.cache}</orrery.server.flags>
            <orrery.logs>${project.build.directory}/server-logs</orrery.logs>
            <orrery.it.kills>${it.kills}</orrery.it.kills>
            <orrery.it.big.rows>${it.big.rows}</orrery.it.big.rows>
            <orrery.it.mixed.seconds>${it.mixed.seconds}</orrery.it.mixed.seconds>
            <orrery.it.confirm>${it.confirm}</orrery.it.confirm>
            <orrery.it.queries>${it.queries}</orrery.it.queries>
            <orrery.it.flights.step>${it.flights.step}</orrery.it.flights.step>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

</project>
