package org.orrery.bench.drawn;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The tables of {@code joins.sql}. Texts are patterns of {@link Draws}; {@code @} is the alias. */
enum ShopTable {
  USERS(
      "@id",
      "{@id|@boss}",
      "{@country|@boss|@born}",
      "{@id|@name|@born}",
      "{@id = #5000|@id IN (#99, #999, #9999)|@boss = #999|@name BETWEEN 'ab' AND 'ab1'|@id BETWEEN"
          + " 2000 AND 2000 + #300}",
      "{@country = 'c3'|@born < '1970-01-01'|@boss IS NOT NULL|@name LIKE '%ab%'}"),
  ORDERS(
      "@id",
      "{@total|@id}",
      "{@state|@buyer|@at::date}",
      "{@id|@at|@total}",
      "{@id = #20000|@buyer = #5000|@at BETWEEN '2023-12-01' AND '2023-12-#4 02:00'|@at >"
          + " '2023-12-31'|@id < #500}",
      "{@state = 's1'|@total > 1000|@state <> 's2'|@total > 1425}"),
  ITEMS(
      "@id",
      "{@pieces|@price}",
      "{@product|@pieces|@sale}",
      "{@id|@price}",
      "{@id = #50000|@sale = #20000|@product = #500|@id < #500}",
      "{@pieces > 5|@note IS NOT NULL|@price < 10|@pieces * @price > 1000}"),
  PRODUCTS(
      "@id",
      "{@cost|@id}",
      "{@active|@code}",
      "{@id|@code|@cost}",
      "{@id = #500|@code = 'p#500'}",
      "{@active|NOT @active|@cost > 250|@name ILIKE '%abc%'}"),
  PAYMENTS(
      "@id",
      "@amount",
      "{@way|@day|@sale}",
      "{@day|@id|@amount}",
      "{@id = #20000|@sale = #20000|@day = '2023-12-#28'}",
      "{@way = 'w1'|@amount > 1000|@day >= '2023-11-01'}"),
  TENANTS(
      "@id",
      "@seats",
      "{@plan|@slug}",
      "{@slug|@seats}",
      "{@id = md5('#99')::uuid|@slug = 't#99'|@slug LIKE 't77%'}",
      "{@plan = 'p1'|@seats > 90}"),
  PROJECTS(
      "@id",
      "@size",
      "{@tenant|@gone|@id}",
      "{@made|@name}",
      "{@id = md5('#999')::uuid|@tenant = md5('#99')::uuid|@made > '2023-12-30'}",
      "{NOT @gone|@gone|@size < 30}"),
  TASKS(
      "@id",
      "@points",
      "{@project|@state|@owner}",
      "{@due|@due|@points}",
      "{@project IN (md5('#999')::uuid, md5('#999')::uuid)|@owner = #5000|@due BETWEEN '2023-12-20'"
          + " AND '2023-12-20 12:00'}",
      "{@state = 'open'|@state <> 'done'|@points > 3}"),
  CLICKS(
      "@time",
      "@visitor",
      "{@kind|@visitor|@time::date}",
      "@time",
      "{@visitor = #999|@time BETWEEN '2024-01-02' AND '2024-01-02 00:#30'}",
      "{@kind = 'k3'|@url LIKE '%r3&%'}"),
  DEVICES(
      "@id",
      "@site",
      "{@kind|@site|@name}",
      "{@id|@name}",
      "{@name = 'd#200'|@site = #19}",
      "{@kind = 'k1'|@site < 3}"),
  READINGS(
      "@time, @device",
      "@level",
      "{@state|@device|@time::date}",
      "{@time|@time|@level}",
      "{@device = #200|@time BETWEEN '2024-01-02' AND '2024-01-02 01:00'|@device = #200 AND @time <"
          + " '2024-01-02'}",
      "{@state = 's3'|@value > 95|@value IS NULL}");

  /** A column of one table that equals a column of another. */
  record Link(ShopTable from, String column, ShopTable to, String partner) {}

  private static final List<Link> REFERENCES =
      List.of(
          new Link(USERS, "@boss", USERS, "@id"),
          new Link(ORDERS, "@buyer", USERS, "@id"),
          new Link(ITEMS, "@sale", ORDERS, "@id"),
          new Link(ITEMS, "@product", PRODUCTS, "@id"),
          new Link(PAYMENTS, "@sale", ORDERS, "@id"),
          new Link(PROJECTS, "@tenant", TENANTS, "@id"),
          new Link(TASKS, "@project", PROJECTS, "@id"),
          new Link(TASKS, "@owner", USERS, "@id"),
          new Link(CLICKS, "@visitor", USERS, "@id"),
          new Link(READINGS, "@device", DEVICES, "@id"));

  final String key;
  final String number;
  final String group;
  final String order;

  /** A condition whose few rows an index finds. */
  final String narrow;

  /** A condition that no index answers, or that leaves many rows. */
  final String broad;

  ShopTable(String key, String number, String group, String order, String narrow, String broad) {
    this.key = key;
    this.number = number;
    this.group = group;
    this.order = order;
    this.narrow = narrow;
    this.broad = broad;
  }

  /** The references from and to this table, each seen from here. */
  List<Link> links() {
    return REFERENCES.stream()
        .flatMap(link -> Stream.of(link, new Link(link.to, link.partner, link.from, link.column)))
        .filter(link -> link.from == this)
        .toList();
  }

  String sqlName() {
    return name().toLowerCase(Locale.ROOT);
  }
}
