package org.orrery.sql.command.object;

import java.util.HashSet;
import java.util.List;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.catalog.ServerEntry;
import org.orrery.sql.catalog.SystemClasses;
import org.orrery.sql.catalog.WrapperEntry;
import org.orrery.sql.parser.ast.ObjectKind;
import org.orrery.sql.parser.ast.ObjectStatement;
import org.orrery.sql.parser.ast.ObjectStatement.OptionEdit;
import org.orrery.sql.parser.ast.ObjectStatement.WrapperFunction;
import org.orrery.sql.parser.ast.Option;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;

/** CREATE and ALTER of foreign-data wrappers and servers, and IMPORT FOREIGN SCHEMA. */
final class ForeignDataCommands {

  private final SessionAccess session;
  private final NamedObjects named;

  ForeignDataCommands(SessionAccess session) {
    this.session = session;
    this.named = new NamedObjects(session);
  }

  void create(ObjectStatement.CreateWrapper create) {
    named.requireSuperuser(
        "create foreign-data wrapper",
        create.name(),
        "Must be superuser to create a foreign-data wrapper.");
    named.requireFree(ObjectKind.FOREIGN_DATA_WRAPPER, create.name());
    int validator = validator(create.functions(), 0);
    List<String> options =
        ForeignOptions.edited(
            session, List.of(), create.options(), validator, SystemClasses.PG_FOREIGN_DATA_WRAPPER);
    named.put(
        new WrapperEntry(
            named.newOid(), create.name(), session.currentRole().oid(), validator, options));
  }

  void alter(ObjectStatement.AlterWrapper alter) {
    named.requireSuperuser(
        "alter foreign-data wrapper",
        alter.name(),
        "Must be superuser to alter a foreign-data wrapper.");
    var wrapper = (WrapperEntry) named.existing(ObjectKind.FOREIGN_DATA_WRAPPER, alter.name());
    int validator = validator(alter.functions(), wrapper.validatorOid());
    if (alter.functions().stream().anyMatch(WrapperFunction::isHandler)) {
      warn(
          "changing the foreign-data wrapper handler can change behavior of existing foreign"
              + " tables");
    }
    if (validator != 0 && !alter.functions().stream().allMatch(WrapperFunction::isHandler)) {
      warn(
          "changing the foreign-data wrapper validator can cause the options for dependent objects"
              + " to become invalid");
    }
    List<String> options =
        alter.options().isEmpty()
            ? wrapper.options()
            : ForeignOptions.edited(
                session, wrapper.options(), alter.options(), validator, wrapper.classOid());
    named.put(
        new WrapperEntry(wrapper.oid(), wrapper.name(), wrapper.ownerOid(), validator, options));
  }

  private void warn(String message) {
    session.notice(Notice.warning(SqlState.WARNING, message));
  }

  /** The validator that the clauses name, else {@code before}. */
  private int validator(List<WrapperFunction> clauses, int before) {
    int validator = before;
    var given = new HashSet<Boolean>();
    for (WrapperFunction clause : clauses) {
      if (!given.add(clause.isHandler())) {
        throw Option.conflict().at(clause.position());
      }
      QualifiedName name = clause.function();
      if (!clause.isHandler()) {
        validator =
            name == null
                ? 0
                : named.function(name, List.of(BuiltinTypes.TEXT_ARRAY, BuiltinTypes.OID)).oid();
      } else if (name != null) {
        throw named.function(name, List.of()).returnType() == BuiltinTypes.FDW_HANDLER
            ? OrreryException.notSupported("handlers of foreign-data wrappers are not supported")
            : OrreryException.of(
                SqlState.WRONG_OBJECT_TYPE,
                "function %s must return type fdw_handler",
                name.display());
      }
    }
    return validator;
  }

  void create(ObjectStatement.CreateServer create) {
    if (create.ifNotExists()
        && session.catalog().find(ServerEntry.class, 0, create.name()) != null) {
      session.notice(
          Notice.notice(
              SqlState.DUPLICATE_OBJECT,
              "server \"" + create.name() + "\" already exists, skipping"));
      return;
    }
    named.requireFree(ObjectKind.SERVER, create.name());
    var wrapper = (WrapperEntry) named.existing(ObjectKind.FOREIGN_DATA_WRAPPER, create.wrapper());
    session.permissions().require(SecuredObject.of(wrapper), Privilege.USAGE.bit());
    List<String> options = serverOptions(wrapper, List.of(), create.options());
    named.put(
        new ServerEntry(
            named.newOid(),
            create.name(),
            session.currentRole().oid(),
            wrapper.oid(),
            create.type(),
            create.version(),
            options),
        wrapper);
  }

  void alter(ObjectStatement.AlterServer alter) {
    var server = (ServerEntry) named.owned(ObjectKind.SERVER, alter.name());
    List<String> options =
        alter.options().isEmpty()
            ? server.options()
            : serverOptions(server.wrapper(session.catalog()), server.options(), alter.options());
    String version = alter.setsVersion() ? alter.version() : server.version();
    named.put(
        new ServerEntry(
            server.oid(),
            server.name(),
            server.ownerOid(),
            server.wrapperOid(),
            server.type(),
            version,
            options));
  }

  private List<String> serverOptions(
      WrapperEntry wrapper, List<String> before, List<OptionEdit> edits) {
    return ForeignOptions.edited(
        session, before, edits, wrapper.validatorOid(), SystemClasses.PG_FOREIGN_SERVER);
  }

  /** A server that the current role may use. */
  ServerEntry usable(String name) {
    var server = (ServerEntry) named.existing(ObjectKind.SERVER, name);
    session.permissions().require(SecuredObject.of(server), Privilege.USAGE.bit());
    return server;
  }

  /** Always fails, because only a handler knows a remote schema. */
  void importSchema(ObjectStatement.ImportForeignSchema statement) {
    ServerEntry server = usable(statement.server());
    session
        .permissions()
        .requireCreate(
            Names.schema(session.catalog(), statement.schema(), OrreryException.NO_POSITION).oid());
    throw server.wrapper(session.catalog()).noHandler();
  }
}
