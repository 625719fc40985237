package org.orrery.sql.command.object;

import java.util.EnumSet;
import java.util.Set;
import org.orrery.base.error.Notice;
import org.orrery.sql.catalog.DatabaseEntry;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.parser.ast.AlterStatement;
import org.orrery.sql.parser.ast.DdlStatement;
import org.orrery.sql.parser.ast.Definition;
import org.orrery.sql.parser.ast.ObjectKind;
import org.orrery.sql.parser.ast.ObjectReference;
import org.orrery.sql.parser.ast.ObjectStatement;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.lock.LockMode;

/** Runs the statements about the objects of this package. */
public final class ObjectCommands {

  private static final Set<ObjectKind> KINDS =
      EnumSet.of(
          ObjectKind.RULE,
          ObjectKind.EVENT_TRIGGER,
          ObjectKind.PUBLICATION,
          ObjectKind.SUBSCRIPTION,
          ObjectKind.FOREIGN_DATA_WRAPPER,
          ObjectKind.SERVER,
          ObjectKind.TABLESPACE,
          ObjectKind.ACCESS_METHOD,
          ObjectKind.LANGUAGE,
          ObjectKind.TRANSFORM,
          ObjectKind.OPERATOR_CLASS,
          ObjectKind.OPERATOR_FAMILY);

  private final SessionAccess session;
  private final NamedObjects named;

  public ObjectCommands(SessionAccess session) {
    this.session = session;
    this.named = new NamedObjects(session);
  }

  /** Whether objects of a kind belong to this package. */
  public static boolean has(ObjectKind kind) {
    return KINDS.contains(kind) || TextObjectCommands.sort(kind) != null;
  }

  /** Whether a statement other than COMMENT is about an object of this package. */
  public static boolean runs(Definition statement) {
    return switch (statement) {
      case DdlStatement.Drop drop -> has(drop.kind());
      case AlterStatement.RenameObject rename -> has(rename.kind());
      case AlterStatement.ChangeOwner change -> has(change.kind());
      case AlterStatement.SetSchema set -> has(set.kind());
      default -> statement instanceof ObjectStatement;
    };
  }

  /** Runs such a statement and returns its tag. */
  public String run(Definition statement) {
    switch (statement) {
      case DdlStatement.Drop drop when drop.kind() == ObjectKind.RULE ->
          new RuleCommands(session).drop(drop);
      case AlterStatement.RenameObject rename when rename.kind() == ObjectKind.RULE ->
          new RuleCommands(session).rename(rename);
      case DdlStatement.Drop drop when drop.kind() == ObjectKind.TRANSFORM ->
          new TransformCommands(session).drop(drop);
      case DdlStatement.Drop drop -> named.drop(drop);
      case AlterStatement.RenameObject rename -> named.rename(rename);
      case AlterStatement.ChangeOwner change -> named.changeOwner(change);
      case AlterStatement.SetSchema set -> named.setSchema(set);
      default -> define((ObjectStatement) statement);
    }
    return statement.tag();
  }

  /** The address of an object that the current role owns, for COMMENT. */
  public ObjectAddress owned(ObjectKind kind, ObjectReference reference) {
    return switch (kind) {
      case RULE -> new RuleCommands(session).owned(reference, LockMode.SHARE_UPDATE_EXCLUSIVE);
      case TRANSFORM -> ObjectAddress.of(new TransformCommands(session).owned(reference));
      default -> ObjectAddress.of(named.owned(kind, reference));
    };
  }

  /** A database's collation has no version. */
  private void refresh(ObjectStatement.RefreshDatabase refresh) {
    DatabaseEntry database = session.catalog().database(refresh.name());
    if (database == null) {
      throw DatabaseEntry.undefined(refresh.name());
    }
    session.permissions().requireOwner(SecuredObject.of(database));
    session.notice(Notice.notice("version has not changed"));
  }

  private void define(ObjectStatement statement) {
    switch (statement) {
      case ObjectStatement.CreateEventTrigger create ->
          new EventTriggerCommands(session).create(create);
      case ObjectStatement.AlterEventTrigger alter ->
          new EventTriggerCommands(session).alter(alter);
      case ObjectStatement.CreatePublication create ->
          new PublicationCommands(session).create(create);
      case ObjectStatement.AlterPublication alter -> new PublicationCommands(session).alter(alter);
      case ObjectStatement.CreateTextObject create ->
          new TextObjectCommands(session).create(create);
      case ObjectStatement.CreateAccessMethod create ->
          new NativeObjectCommands(session).create(create);
      case ObjectStatement.CreateLanguage create -> new LanguageCommands(session).create(create);
      case ObjectStatement.CreateTransform create -> new TransformCommands(session).create(create);
      case ObjectStatement.CreateConversion create ->
          new NativeObjectCommands(session).create(create);
      case ObjectStatement.RefreshCollation refresh ->
          new TextObjectCommands(session).refresh(refresh);
      case ObjectStatement.AlterDictionary alter -> new TextObjectCommands(session).alter(alter);
      case ObjectStatement.AlterMapping alter -> new TextObjectCommands(session).alter(alter);
      case ObjectStatement.CreateWrapper create -> new ForeignDataCommands(session).create(create);
      case ObjectStatement.AlterWrapper alter -> new ForeignDataCommands(session).alter(alter);
      case ObjectStatement.CreateServer create -> new ForeignDataCommands(session).create(create);
      case ObjectStatement.AlterServer alter -> new ForeignDataCommands(session).alter(alter);
      case ObjectStatement.CreateForeignTable create ->
          new ForeignTableCommands(session).create(create);
      case ObjectStatement.ImportForeignSchema schema ->
          new ForeignDataCommands(session).importSchema(schema);
      case ObjectStatement.CreateUserMapping create ->
          new UserMappingCommands(session).create(create);
      case ObjectStatement.AlterUserMapping alter -> new UserMappingCommands(session).alter(alter);
      case ObjectStatement.DropUserMapping drop -> new UserMappingCommands(session).drop(drop);
      case ObjectStatement.CreateOperatorFamily create ->
          new OperatorClassCommands(session).create(create);
      case ObjectStatement.CreateOperatorClass create ->
          new OperatorClassCommands(session).create(create);
      case ObjectStatement.AlterOperatorFamily alter ->
          new OperatorClassCommands(session).alter(alter);
      case ObjectStatement.RefreshDatabase refresh -> refresh(refresh);
      case ObjectStatement.MoveAll move -> new TablespaceCommands(session).moveAll(move);
      case ObjectStatement.CreateTablespace create ->
          new TablespaceCommands(session).create(create);
      case ObjectStatement.AlterTablespace alter -> new TablespaceCommands(session).alter(alter);
      case ObjectStatement.CreateRule create -> new RuleCommands(session).create(create);
      case ObjectStatement.CreateSubscription create ->
          new SubscriptionCommands(session).create(create);
      case ObjectStatement.AlterSubscription alter ->
          new SubscriptionCommands(session).alter(alter);
    }
  }
}
