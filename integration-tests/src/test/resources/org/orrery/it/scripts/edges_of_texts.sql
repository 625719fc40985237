-- Money takes its symbol and its sign on either side of the digits.
select '5 $'::money, '$ -5'::money, '5$-'::money, '(5 $)'::money, '.'::money, '1,2.3,45'::money;
--> (money money, money money, money money, money money, money money, money money)
--> $5.00 | -$5.00 | -$5.00 | -$5.00 | $0.00 | $12.35
select '5 $ 5'::money;
--> ERROR | 22P02 | invalid input syntax for type money: "5 $ 5"
--> position: 8
select '--5'::money;
--> ERROR | 22P02 | invalid input syntax for type money: "--5"
--> position: 8

-- XML is shown without a first newline, which it still holds.
select e'\n\n<a/>'::xml, array[e'\nb'::xml], length(e'\n<a/>'::xml::text);
--> (xml xml, array _xml, length int4)
--> «¶<a/>» | {b} | 5

-- A Roman number has no sign, and gives no zero byte for it.
select to_char(5, '"a"SGRN');
--> (to_char text)
--> a
