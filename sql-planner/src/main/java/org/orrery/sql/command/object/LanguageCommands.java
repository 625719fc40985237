package org.orrery.sql.command.object;

import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.sql.catalog.LanguageEntry;
import org.orrery.sql.parser.ast.ObjectKind;
import org.orrery.sql.parser.ast.ObjectStatement;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.pgcatalog.UncallableFunctions;
import org.orrery.sql.session.Roles;
import org.orrery.sql.session.SessionAccess;

/** CREATE LANGUAGE with a handler, which gives PL/pgSQL another name, owner and privileges. */
final class LanguageCommands {

  private final SessionAccess session;
  private final NamedObjects named;

  LanguageCommands(SessionAccess session) {
    this.session = session;
    this.named = new NamedObjects(session);
  }

  void create(ObjectStatement.CreateLanguage create) {
    if (!session.currentRole().isSuperuser()) {
      throw Roles.denied("must be superuser to create custom procedural language");
    }
    LanguageEntry model = LanguageEntry.PLPGSQL;
    int handler = function(create.handler(), model.handlerOid());
    int inline = function(create.inline(), model.inlineOid());
    int validator = function(create.validator(), model.validatorOid());
    LanguageEntry old = LanguageEntry.find(session.catalog(), create.name());
    if (!create.orReplace()) {
      named.requireFree(ObjectKind.LANGUAGE, create.name());
    } else if (old != null && old.handlerOid() == 0) {
      throw OrreryException.notSupported(
          "the built-in language \"%s\" cannot be replaced", old.name());
    }
    named.put(
        new LanguageEntry(
            old == null ? named.newOid() : old.oid(),
            create.name(),
            old == null ? session.currentRole().oid() : old.ownerOid(),
            create.isTrusted(),
            handler,
            inline,
            validator));
  }

  /** The OID of a language's function, which must be PL/pgSQL's own; 0 when none is named. */
  private int function(@Nullable QualifiedName name, int wanted) {
    if (name == null) {
      return 0;
    }
    if (named.uncallable(name, UncallableFunctions.argumentTypes(wanted)) != wanted) {
      throw OrreryException.notSupported("a language must have the functions of PL/pgSQL");
    }
    return wanted;
  }
}
