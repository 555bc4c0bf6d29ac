package dev.faultline.harness.relay;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a SQL statement does to its transaction. */
enum SqlStatementKind {
    READ,
    /** A query that locks rows, or calls a function that is not known to be pure. */
    MAY_WRITE,
    WRITE,
    /** It takes effect at once, even inside a transaction. */
    IMMEDIATE,
    BEGIN,
    /** A commit or a rollback. A rollback does not undo writes to every kind of table. */
    END,
    /** It commits if MySQL's autocommit was off. */
    AUTOCOMMIT_ON;

    private static final Pattern TO_SAVEPOINT = Pattern.compile("\\w+\\s+(?:(?:work|transaction)\\s+)?to\\b");
    private static final Pattern TWO_PHASE = Pattern.compile("\\w+\\s+prepared\\b|prepare\\s+transaction\\b");
    private static final Pattern COMPOUND =
            Pattern.compile("begin\\s+not\\s+atomic\\b|start\\s+(?!\\s|transaction\\b)");
    private static final Pattern AUTOCOMMIT = Pattern.compile("\\bautocommit\\s*+:?=\\s*+(?!0|off|false)");
    private static final Pattern CHANGE = Pattern.compile("\\b(?:insert|delete|merge|(?<!for\\s|key\\s)update)\\b");
    private static final Pattern LOCK = Pattern.compile(
            "\\b(?:for\\s+(?:no\\s+)?(?:key\\s+)?(?:update|share)|lock\\s+in|into|next\\s+value\\s+for)\\b");

    /** Pools such as asyncpg's call {@code pg_advisory_unlock_all} whenever they get a connection back, as a part of its reset. */
    private static final Pattern SESSION_LOCK = Pattern.compile(
            "\\b(?:pg_(?:try_)?advisory_(?:un)?lock(?:_shared)?|get_lock|release_(?:all_)?locks?)\\s*\\(");

    /** A name after {@code AS} or {@code ::} is an alias or a type. */
    private static final Pattern CALL = Pattern.compile("(\\bas\\s++|::)?+(?:pg_catalog\\.)?+([\\w.]++)(\\s*+\\()?");

    /** The keywords that a parenthesis may follow, and the built-in functions that change no data. */
    private static final Set<String> HARMLESS = Set.of("""
            against all and any array as between by case cube distinct else except exists filter from group having ilike
            in index intersect interval is join key lateral like limit match materialized not offset on or over partition
            rollup row select sets some then union using values varying when where xor
            array_agg avg bit_and bit_or bool_and bool_or count dense_rank every first_value group_concat lag last_value
            lead max min rank row_number stddev string_agg sum
            cast coalesce convert greatest if ifnull isnull least nullif
            abs ceil ceiling floor mod pow power rand random round sign sqrt trunc truncate
            ascii binary btrim char char_length character_length concat concat_ws decode encode field find_in_set format
            hex instr lcase left length locate lower lpad ltrim md5 octet_length position quote_ident regexp_replace
            replace reverse right rpad rtrim sha1 sha2 split_part strpos substr substring substring_index trim ucase
            unhex upper
            age clock_timestamp convert_tz curdate current_date current_timestamp date date_add date_format date_part
            date_sub date_trunc datediff day dayofmonth dayofweek dayofyear extract from_unixtime hour minute month now
            second statement_timestamp timestamp timestampadd timestampdiff timezone to_char to_date to_timestamp
            unix_timestamp utc_timestamp week weekday year
            array_length array_position array_to_string cardinality generate_series generate_subscripts unnest
            json_agg json_array json_arrayagg json_build_array json_build_object json_contains json_extract json_length
            json_object json_unquote json_value jsonb_agg jsonb_array_elements jsonb_array_length jsonb_build_array
            jsonb_build_object jsonb_typeof row_to_json to_json to_jsonb
            plainto_tsquery to_tsquery to_tsvector ts_rank websearch_to_tsquery
            col_description connection_id current_database current_schema current_schemas current_setting current_user
            currval database format_type found_rows last_insert_id lastval obj_description pg_advisory_unlock_all
            pg_backend_pid pg_get_constraintdef pg_get_expr pg_get_indexdef pg_get_serial_sequence pg_is_in_recovery
            pg_table_is_visible row_count schema set_config to_regclass to_regtype user version
            """.split("\\s+"));

    /**
     * @param statement begins with its verb, is in lower case, and has no literals or comments
     * @param mySql whether it is for MySQL, where most statements that change no rows commit implicitly
     */
    static List<SqlStatementKind> of(String verb, String statement, boolean mySql) {
        if (TWO_PHASE.matcher(statement).lookingAt()
                || COMPOUND.matcher(statement).lookingAt()
                || SESSION_LOCK.matcher(statement).find()) {
            return List.of(IMMEDIATE);
        }
        return switch (verb) {
            case "select", "values", "table", "declare" -> List.of(ofQuery(statement));
            case "with", "explain" -> List.of(CHANGE.matcher(statement).find() ? WRITE : ofQuery(statement));
            case "insert", "update", "delete", "replace", "merge" -> List.of(WRITE);
            case "begin", "start" -> mySql ? List.of(END, BEGIN) : List.of(BEGIN);
            case "commit", "end", "abort", "rollback" ->
                List.of(TO_SAVEPOINT.matcher(statement).lookingAt() ? READ : END);
            case "set" -> List.of(mySql && AUTOCOMMIT.matcher(statement).find() ? AUTOCOMMIT_ON : READ);
            case "show", "use", "reset", "discard", "prepare", "deallocate", "unlisten", "describe", "desc" ->
                List.of(READ);
            case "savepoint", "release", "fetch", "move", "close" -> List.of(READ);
            default -> List.of(mySql ? IMMEDIATE : WRITE);
        };
    }

    /** Whether this word before a parenthesis is a keyword, or a built-in function that changes no data. */
    static boolean isHarmless(String word) {
        return HARMLESS.contains(word);
    }

    /** The functions that the query calls, and that are not known to be harmless. */
    static Stream<String> otherFunctionsIn(String query) {
        return CALL.matcher(query)
                .results()
                .filter(name -> name.group(3) != null && name.group(1) == null)
                .map(name -> name.group(2))
                .filter(name -> !HARMLESS.contains(name));
    }

    private static SqlStatementKind ofQuery(String query) {
        boolean pure =
                !LOCK.matcher(query).find() && otherFunctionsIn(query).findAny().isEmpty();
        return pure ? READ : MAY_WRITE;
    }
}
