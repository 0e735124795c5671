package org.tarndb.parser.build;

import java.util.ArrayList;
import java.util.List;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.statement.ChangePublication;
import org.tarndb.parser.ast.statement.ChangePublication.Action;
import org.tarndb.parser.ast.statement.Option;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.grammar.TarnParser;

/** Builder for PostgreSQL's statements on publications. */
record PublicationBuilder(AstBuilder builders) {
    Statement build(TarnParser.ChangePublicationContext context, List<Option> options) {
        List<Identifier> names = new ArrayList<>(List.of(builders.names.identifier(context.name)));
        context.others.forEach(name -> names.add(builders.names.identifier(name)));
        return new ChangePublication(
                action(context),
                names,
                context.ifExists() != null,
                context.ALL() != null,
                context.publishedObjects() == null ? List.of() : items(context.publishedObjects()),
                options,
                context.userName() != null
                        ? builders.names.identifier(context.userName().getStart())
                        : builders.names.optional(context.newName),
                builders.source.position(context));
    }

    private static Action action(TarnParser.ChangePublicationContext context) {
        if (context.ALTER() == null) {
            return context.CREATE() != null ? Action.CREATE : Action.DROP;
        }
        if (context.publishedObjects() == null) {
            return context.RENAME() != null ? Action.RENAME : Action.OWNER;
        }
        return context.ADD() != null ? Action.ADD : context.SET() != null ? Action.SET : Action.REMOVE;
    }

    private List<ChangePublication.Item> items(TarnParser.PublishedObjectsContext context) {
        List<ChangePublication.Item> items = new ArrayList<>();
        boolean isSchema = false;
        for (TarnParser.PublishedObjectContext item : context.publishedObject()) {
            boolean hasKind = item.TABLE() != null || item.TABLES() != null;
            isSchema = hasKind ? item.TABLES() != null : isSchema;
            QualifiedName name = item.qualifiedName() == null ? null : builders.names.qualified(item.qualifiedName());
            if ((!hasKind && items.isEmpty())
                    || (isSchema
                            ? item.identifierList() != null
                                    || item.WHERE() != null
                                    || (name != null && !name.isSimple())
                            : name == null)) {
                throw builders.source.error(item, "invalid publication object list", null);
            }
            items.add(new ChangePublication.Item(
                    isSchema,
                    name,
                    item.identifierList() == null
                            ? List.of()
                            : item.identifierList().identifier().stream()
                                    .map(builders.names::identifier)
                                    .toList(),
                    builders.expressions.optional(item.expression()),
                    builders.source.position(item)));
        }
        return items;
    }
}
