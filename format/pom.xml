<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.orrery</groupId>
    <artifactId>orrery</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>format</artifactId>
  <packaging>pom</packaging>
  <name>format</name>
  <description>Runs google-java-format over all modules. As a module of its own it runs while the first one compiles.</description>

  <properties>
    <format.mode>--dry-run --set-exit-if-changed</format.mode>
  </properties>

  <!-- The formatter needs javac's classes of the JDK that the code is written for, so it runs on the
       toolchain's java and not in Maven's JVM. -->
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.9.0</version>
        <executions>
          <execution>
            <id>fetch-google-java-format</id>
            <phase>verify</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>com.google.googlejavaformat</groupId>
                  <artifactId>google-java-format</artifactId>
                  <version>${version.google-java-format}</version>
                  <classifier>all-deps</classifier>
                </artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}</outputDirectory>
              <stripVersion>true</stripVersion>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>list-java-files</id>
            <phase>verify</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <fileset id="java.files" dir="${project.basedir}/.." includes="*/src/**/*.java"/>
                <pathconvert property="java.list" refid="java.files" pathsep="${line.separator}"/>
                <echo file="${project.build.directory}/files" message="${java.list}"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>google-java-format</id>
            <phase>verify</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>java</executable>
              <commandlineArgs>-XX:TieredStopAtLevel=1 ${jvm.code} ${jvm.classes} ${jvm.pages} -XX:+UseParallelGC -Xms1g -jar target/google-java-format-all-deps.jar ${format.mode} @target/files</commandlineArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- `./mvnw -pl format -Pformat verify` formats every Java file in place. -->
    <profile>
      <id>format</id>
      <properties>
        <format.mode>--replace</format.mode>
      </properties>
    </profile>
  </profiles>
</project>
