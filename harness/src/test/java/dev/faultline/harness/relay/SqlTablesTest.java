package dev.faultline.harness.relay;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A slash separates the queries of one connection, and their footprints. */
class SqlTablesTest {
    private static String footprints(SqlStatementNames dialect, String queries) {
        SqlTransaction transaction = new SqlTransaction(false);
        return Stream.of(queries.split(" / ", -1))
                .map(query -> ObservedConnection.text(
                        transaction.execute(dialect.of(query)).footprint()))
                .collect(Collectors.joining(" / "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            select a, b from t x, u as y left join v on v.a = y.a, w where a in (1, 2) order by a, b | reads t u v w
            select (select max(a) from u), b from t where exists (select 1 from v) group by a, b     | reads t u v
            select * from (t join u using (a, b)), (select a, b from v) x, lateral (table w) y       | reads t u v w
            select a from t union select b, c from only u                                            | reads t u
            SELECT "order"."id", "from" FROM "shop"."order" "order", "Group" JOIN"user"ON true       | reads group order user
            select extract(year from d), 'from u' from t where a is distinct from b -- join v        | reads t
            select a from t, unnest(b) x join generate_series(1, 2) n on true                        | reads t
            select a::numeric(9), cast(b as varchar(9)), pg_catalog.now() from tenant_12.log_2027    | reads log_*
            with n as (select a from t), m as (select a from u) select a from n, m                   | reads m n t u
            with gone as (delete from t returning a, b) insert into u select a from gone             | reads gone writes t u
            with n as (select a from t) update u set a = 1, b = 2 from n, v where true               | reads n t v writes u
            insert into t (a, b) values (1, nextval('ids')), (2, (select max(a) from u)) returning a | reads u writes t
            insert into t as x (a) select a from u on conflict (a) do update set a = 1, b = 2        | reads u writes t
            update only t set (a, b) = (select a, b from u), c = replace(c, 'a', 'b')                | reads u writes t
            delete from t using u, v where t.a = u.a                                                 | reads u v writes t
            merge into t using u on t.a = u.a when matched then delete                               | reads u writes t
            select a from t join u on true for no key update skip locked                             | reads t u writes t u
            select a into copy from t                                                                | reads t writes copy
            insert into t values (1); delete from u                                                  | writes t u
            select claim() / select a from claim(1) / update t set a = "shop"."claim"(a)             | unknown / unknown / unknown
            call p() / truncate t / execute s / copy t from stdin / select pg_advisory_lock(1)       | unknown / unknown / unknown / unknown / unknown
            declare c cursor for select a from t / fetch all from c                                  | reads t / reads *
            begin / delete from t / select a from u / delete from v / commit                         | none / writes t / reads u / writes v / writes t v
            begin; delete from t / commit / begin; delete from u / savepoint a / commit              | writes t / writes t / writes u / none / writes u
            begin / select claim() / commit / begin / commit                                         | none / unknown / writes * / none / none
            """)
    void a_statement_of_postgresql_has_its_tables_and_a_commit_those_of_its_transaction(
            String queries, String expected) {
        assertThat(footprints(SqlStatementNames.POSTGRES, queries)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            SELECT STRAIGHT_JOIN a FROM `shop`.`order` USE INDEX (i, j), u STRAIGHT_JOIN v   | reads order u v
            SELECT a FROM t LOCK IN SHARE MODE                                               | reads t writes t
            INSERT IGNORE t (a) SELECT a FROM u ON DUPLICATE KEY UPDATE a = VALUES(a), b = 1 | reads u writes t
            REPLACE LOW_PRIORITY INTO `t` SET a = 1, b = UUID()                              | writes t
            UPDATE IGNORE t, u JOIN v ON u.a = v.a SET v.a = 1, t.b = 2                      | reads u v writes t u v
            DELETE QUICK y.* FROM t AS x JOIN u AS y ON x.a = y.a                            | reads u writes t u
            DELETE FROM t USING t JOIN u                                                     | reads t u writes t u
            SET STATEMENT max_statement_time=1 FOR DELETE FROM t                             | writes t
            SELECT a FROM "t"                                                                | reads *
            CALL p() / SELECT GET_LOCK('a', 1) / ALTER TABLE t ADD a INT                     | unknown / unknown / unknown
            START TRANSACTION / DELETE FROM t / BEGIN / COMMIT                               | none / writes t / writes t / none
            """)
    void mysql_may_write_each_table_that_a_write_joins(String queries, String expected) {
        assertThat(footprints(SqlStatementNames.MYSQL, queries)).isEqualTo(expected);
    }

    @Test
    void a_repeated_text_is_read_once_for_each_dialect() {
        String query = "select a from \"t\"";

        assertThat(SqlStatementNames.POSTGRES.of(query)).isSameAs(SqlStatementNames.POSTGRES.of(query));
        assertThat(footprints(SqlStatementNames.POSTGRES, query)).isEqualTo("reads t");
        assertThat(footprints(SqlStatementNames.MYSQL, query)).isEqualTo("reads *");
    }

    @Test
    void a_statement_that_was_not_read_to_its_end_is_unknown() {
        SqlStatements start = SqlStatementNames.POSTGRES.of("select a from t").cutOffIf(true);

        assertThat(start.name().footprint().conflictsWith(Footprint.reading("u")))
                .isTrue();
    }
}
