package onsite.sql;

import java.util.List;
import java.util.Map;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Language;

/// A submission's statements, in the form that its kind of exercise takes.
record Script(String source, List<Statement> statements) {
    private static final String INDEX = "create (unique )?index";
    private static final String BRACKET = "begin|start transaction|commit|end";
    private static final String DEFINITION =
            INDEX + "|(create|alter|drop) (table|type|domain|sequence|index)|comment on|insert|" + BRACKET;
    private static final String EXTENSION = "create extension (if not exists )?(btree_gist|citext|pgcrypto|'')";
    private static final String STEP = "select|with|insert|update|delete|merge|lock|set transaction|" + BRACKET;
    private static final String FIRST_STEP = STEP + "|set session characteristics";

    /// Leaves out what makes no difference here: the extensions are installed, and nobody else writes to a table.
    static Script of(String source) {
        return new Script(
                source,
                Statement.split(source).stream()
                        .filter(it -> !it.startsWith(EXTENSION) && !it.startsWith("analyze|vacuum"))
                        .map(it -> !it.startsWith(INDEX)
                                ? it
                                : new Statement(it.tokens().stream()
                                        .filter(token -> !token.text().equalsIgnoreCase("concurrently"))
                                        .toList()))
                        .toList());
    }

    /// @throws RejectedException at the first statement that departs from the form
    void requireForm(SqlExercise.Kind kind) throws RejectedException {
        String form = switch (kind) {
            case QUERY -> "Write one SELECT.";
            case SPEED -> "Write any number of CREATE INDEX statements, then one SELECT.";
            case SCHEMA -> "This statement isn't allowed. Use tables, types, indexes and constraints.";
            case RACE -> "Use only BEGIN, SET TRANSACTION, SELECT, INSERT, UPDATE, DELETE, MERGE, LOCK and COMMIT.";
        };
        for (Statement statement : statements) {
            boolean last = statement.equals(query());
            // A misspelled SELECT gets PostgreSQL's own error.
            boolean reads =
                    statement.isQuery() || !statement.startsWith(STEP + "|create|alter|drop|explain|set|do|copy");
            boolean fits = switch (kind) {
                case QUERY -> last && reads;
                case SPEED -> last ? reads : statement.startsWith(INDEX);
                case SCHEMA -> statement.startsWith(DEFINITION);
                case RACE -> statement.startsWith(statement.equals(statements.getFirst()) ? FIRST_STEP : STEP);
            };
            if (!fits) {
                throw rejected(statement.offset(1, Map.of()), form);
            }
        }
        if (statements.isEmpty()) {
            throw new RejectedException(form);
        }
    }

    Statement query() {
        return statements.getLast();
    }

    /// The statements before the [#query].
    List<Statement> indexes() {
        return statements.subList(0, statements.size() - 1);
    }

    /// A schema's statements, without the transaction that a migration puts around them.
    List<Statement> definitions() {
        return statements.stream().filter(it -> !it.startsWith(BRACKET)).toList();
    }

    RejectedException rejected(int offset, String message) {
        String before = source.substring(0, offset);
        int line = 1 + (int) before.chars().filter(it -> it == '\n').count();
        int column = offset - before.lastIndexOf('\n');
        return new RejectedException(new CompilerMessage(Language.SQL.fileName(), line, column, true, message));
    }
}
