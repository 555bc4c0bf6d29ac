package dev.faultline.harness.relay;

import dev.faultline.harness.relay.SqlChange.Effect;
import java.util.List;
import java.util.stream.Stream;

/** The statements of one query. Their durability depends on the {@link SqlTransaction} that executes them. */
record SqlStatements(CallName name, List<SqlStatementKind> kinds, List<SqlChange> changes) {
    static final SqlStatements NONE = new SqlStatements(CallName.NONE, List.of(), List.of());

    /** A statement whose text was not seen. */
    static SqlStatements unknown(String command) {
        return unknown(CallName.of(command), CallName.of(command));
    }

    private static SqlStatements unknown(CallName call, CallName change) {
        return new SqlStatements(
                call, List.of(SqlStatementKind.IMMEDIATE), List.of(new SqlChange(Effect.UNKNOWN, change)));
    }

    SqlStatements and(SqlStatements next) {
        return new SqlStatements(
                name.and(next.name),
                Stream.concat(kinds.stream(), next.kinds.stream()).toList(),
                Stream.concat(changes.stream(), next.changes.stream()).toList());
    }

    /** The part of a long query that was not read may do anything. */
    SqlStatements cutOffIf(boolean cut) {
        return cut ? and(unknown(CallName.NONE.touching(Footprint.UNKNOWN), nameWithObjects())) : this;
    }

    boolean hasDefinition() {
        return changes.stream().anyMatch(SqlChange::isDefinition);
    }

    /** The name in which DDL has its object, as in {@code ALTER notes}. */
    CallName nameWithObjects() {
        return hasDefinition()
                ? changes.stream()
                        .map(SqlChange::name)
                        .reduce(CallName.NONE, CallName::and)
                        .touching(name.footprint())
                : name;
    }
}
