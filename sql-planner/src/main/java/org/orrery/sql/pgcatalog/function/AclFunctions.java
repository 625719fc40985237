package org.orrery.sql.pgcatalog.function;

import static org.orrery.sql.function.kernel.Kernels.boolAt;
import static org.orrery.sql.function.kernel.Kernels.longAt;
import static org.orrery.sql.function.kernel.Kernels.textAt;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.system.AclItem;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.SetFunction;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.pgcatalog.Contributions;
import org.orrery.sql.pgcatalog.RowWriter;
import org.orrery.sql.privilege.Acl;
import org.orrery.sql.privilege.Grantable;
import org.orrery.sql.privilege.Privilege;

/** Functions over lists of privileges: {@code acldefault}, {@code aclexplode}, … */
final class AclFunctions {

  private static final List<SqlType> EXPLODED =
      List.of(BuiltinTypes.OID, BuiltinTypes.OID, BuiltinTypes.TEXT, BuiltinTypes.BOOL);

  private AclFunctions() {}

  static void addTo(Contributions to) {
    to.scalar(
        "acldefault(char,oid)",
        Kernels.rows(
            (_, a, row, result) ->
                RowWriter.put(
                    BuiltinTypes.ACLITEM_ARRAY,
                    byDefault((char) longAt(a, 0, row), (int) longAt(a, 1, row)),
                    result,
                    row)));
    to.scalar(
        "makeaclitem(oid,oid,text,bool)",
        Kernels.rows(
            (_, a, row, result) -> {
              int set =
                  Privileges.wanted(
                          textAt(a, 2, row), Privilege.set(Privilege.values()), Set.of("RULE"))
                      .held();
              var item =
                  new AclItem(
                      (int) longAt(a, 0, row),
                      (int) longAt(a, 1, row),
                      set,
                      boolAt(a, 3, row) ? set : 0);
              RowWriter.put(BuiltinTypes.ACLITEM, item.bytes(), result, row);
            }));
    to.answer(
        "aclitemeq(aclitem,aclitem)",
        (_, a, row) -> Arrays.equals((byte[]) a[0].get(row), (byte[]) a[1].get(row)));
    to.answer(
        "aclcontains(_aclitem,aclitem)",
        (_, a, row) ->
            contains(a[0].get(row), AclItem.of((byte[]) Objects.requireNonNull(a[1].get(row)))));
    to.set("aclexplode(_aclitem)", (_, arguments, _) -> exploded(arguments[0]));
  }

  private static List<byte[]> byDefault(char code, int owner) {
    Grantable kind = Grantable.ofCode(code);
    if (kind == null) {
      throw OrreryException.uncoded("unrecognized object type abbreviation: %s", code);
    }
    return Acl.byDefault(kind, owner).items().stream().map(AclItem::bytes).toList();
  }

  private static boolean contains(@Nullable Object list, AclItem wanted) {
    return items(list).stream()
        .anyMatch(
            item ->
                item.grantee() == wanted.grantee()
                    && item.grantor() == wanted.grantor()
                    && (wanted.privileges() & ~item.privileges()) == 0
                    && (wanted.options() & ~item.options()) == 0);
  }

  private static List<AclItem> items(@Nullable Object argument) {
    byte[] bytes = (byte[]) Objects.requireNonNull(argument);
    ArrayValue array = ArrayValue.read(BuiltinTypes.ACLITEM, bytes, 0, bytes.length);
    var items = new ArrayList<AclItem>();
    for (int i = 0; i < array.count(); i++) {
      if (array.elements().isNull(i)) {
        throw OrreryException.of(
            SqlState.NULL_VALUE_NOT_ALLOWED, "ACL arrays must not contain null values");
      }
      items.add(AclItem.of((byte[]) Objects.requireNonNull(array.elements().get(i))));
    }
    return items;
  }

  private static SetFunction.Rows exploded(@Nullable Object argument) {
    var rows = new ArrayList<List<@Nullable Object>>();
    for (AclItem item : items(argument)) {
      for (Privilege privilege : Privilege.values()) {
        if (privilege.isIn(item.privileges())) {
          rows.add(
              List.of(
                  item.grantor(), item.grantee(), privilege.sql(), privilege.isIn(item.options())));
        }
      }
    }
    return Contributions.rows(rows, EXPLODED);
  }
}
