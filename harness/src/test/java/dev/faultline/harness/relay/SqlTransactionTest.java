package dev.faultline.harness.relay;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A slash separates the queries of one connection. */
class SqlTransactionTest {
    private static String durabilities(SqlStatementNames dialect, String queries) {
        SqlTransaction transaction = new SqlTransaction(false);
        return Stream.of(queries.split(" / ", -1))
                .map(query ->
                        transaction.execute(dialect.of(query)).durability().name())
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            select count(*), max(a), coalesce(lower(b), 'f(x)') from t where a in (1) | READ
            select a::numeric(9), cast(b as varchar(9)), pg_catalog.now() from t      | READ
            with n as (select 1 from t) select * from n where exists (select 1)       | READ
            select claim()                                                            | DURABLE
            select shop.count(a) from t                                               | DURABLE
            select a from t where b = lower(claim (1))                                | DURABLE
            select nextval('ids')                                                     | DURABLE
            select a from t for no key update skip locked                             | DURABLE
            select a into copy from t                                                 | DURABLE
            with gone as (delete from t returning a) select a from gone               | DURABLE
            explain analyze update t set a = 1                                        | DURABLE
            begin; insert into t values (1); commit                                   | DURABLE
            begin / select a from t / commit                                          | READ READ READ
            begin / select a from t / rollback / delete from t                        | READ READ READ DURABLE
            begin / delete from t / select a from t / delete from u / commit          | READ FIRST_WRITE READ LATER_WRITE COMMIT
            begin / select a from t for update / select f() / delete from t           | READ FIRST_WRITE LATER_WRITE FIRST_WRITE
            begin / select f() / end / begin / commit                                 | READ FIRST_WRITE COMMIT READ READ
            begin; delete from t / rollback to savepoint a / begin / commit           | FIRST_WRITE READ READ COMMIT
            begin; create table t () / prepare transaction 'a' / commit prepared 'a'  | FIRST_WRITE DURABLE DURABLE
            begin / select pg_advisory_lock(1)                                        | READ DURABLE
            SELECT pg_advisory_unlock_all(); CLOSE ALL; UNLISTEN *; RESET ALL;        | READ
            begin / select pg_advisory_xact_lock(1)                                   | READ FIRST_WRITE
            """)
    void a_statement_of_postgresql_is_durable_unless_it_reads_or_awaits_a_commit(String queries, String expected) {
        assertThat(durabilities(SqlStatementNames.POSTGRES, queries)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            SELECT SQL_CALC_FOUND_ROWS a FROM t USE INDEX (i) / SELECT FOUND_ROWS() | READ READ
            SELECT GET_LOCK('a', 1) / SELECT a FROM t LOCK IN SHARE MODE            | DURABLE DURABLE
            START TRANSACTION / DELETE FROM t / BEGIN / COMMIT                      | READ FIRST_WRITE COMMIT READ
            BEGIN / DELETE FROM t / ALTER TABLE t ADD a INT / DELETE FROM t         | READ FIRST_WRITE DURABLE DURABLE
            BEGIN / CALL p() / BEGIN NOT ATOMIC SELECT 1                            | READ DURABLE DURABLE
            """)
    void mysql_commits_implicitly(String queries, String expected) {
        assertThat(durabilities(SqlStatementNames.MYSQL, queries)).isEqualTo(expected);
    }

    /** A dash stands for a query that makes nothing permanent. */
    private static String permanent(SqlStatementNames dialect, String queries) {
        SqlTransaction transaction = new SqlTransaction(true);
        return Stream.of(queries.split(" / ", -1))
                .map(query -> transaction.execute(dialect.of(query)).permanent())
                .map(changes -> changes.isEmpty() ? "-" : String.join(" & ", changes))
                .collect(Collectors.joining(" / "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            ALTER TABLE IF EXISTS ONLY "public"."notes" ADD a int REFERENCES b (c)   | ALTER notes
            /* V2 */ CREATE UNIQUE INDEX CONCURRENTLY IF NOT EXISTS by_a ON t (a)    | CREATE by_a
            create index on t (a) / truncate t / drop materialized view v2           | CREATE t / TRUNCATE t / DROP v*
            begin / alter table t add a int / update t set a = 1 / commit            | - / - / - / ALTER t & UPDATE t
            begin / alter table t add a int / rollback / begin / commit              | - / - / - / - / -
            create table t (); insert into t values (1)                              | CREATE t & INSERT t
            create table t (); begin; delete from u / commit                         | - / CREATE t & DELETE u
            begin; drop table t; commit; begin; drop table u / commit                | DROP t / DROP u
            do $$ begin update t set a = 1; commit; end $$                           | DO
            begin / create function f() returns int begin atomic select 1; end / end | - / - / CREATE f
            begin / select pg_try_advisory_xact_lock(1) / lock table t / commit      | - / - / - / -
            begin / select a from t for update / create temp table u () / commit     | - / - / - / -
            begin / delete from t / select pg_advisory_lock(1) / commit              | - / - / - / DELETE t
            select information_schema._pg_expandarray(a), pg_get_userbyid(b) from c  | -
            select setval('ids', 9) / select a into copy from t                      | SELECT setval / SELECT copy
            """)
    void postgresql_makes_ddl_permanent_with_its_transaction(String queries, String expected) {
        assertThat(permanent(SqlStatementNames.POSTGRES, queries)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            BEGIN / DELETE FROM t / ALTER TABLE `u` ADD a INT / COMMIT        | - / - / DELETE t & ALTER u / -
            /* V2 */ RENAME TABLE t TO u / /*!40000 DROP TABLE t */           | RENAME t / DROP t
            BEGIN / DELETE FROM t / CREATE TEMPORARY TABLE u (a INT) / COMMIT | - / - / - / DELETE t
            BEGIN / DELETE FROM t / LOCK TABLES t WRITE / UNLOCK TABLES       | - / - / DELETE t / -
            BEGIN / DELETE FROM t / BEGIN / SELECT GET_LOCK('a', 1) / COMMIT  | - / - / DELETE t / - / -
            CREATE PROCEDURE p() BEGIN DELETE FROM t; END / CALL p()          | CREATE p / CALL p
            """)
    void mysql_makes_ddl_permanent_at_once_with_all_before_it(String queries, String expected) {
        assertThat(permanent(SqlStatementNames.MYSQL, queries)).isEqualTo(expected);
    }

    @Test
    void without_autocommit_a_commit_after_ddl_has_only_the_later_writes() {
        SqlTransaction transaction = new SqlTransaction(true);
        transaction.correct(0, false, false);

        assertThat(Stream.of("DROP TABLE t", "COMMIT", "DROP TABLE u", "DELETE FROM v", "SET autocommit = 1")
                        .map(query -> transaction
                                .execute(SqlStatementNames.MYSQL.of(query))
                                .permanent()))
                .containsExactly(List.of("DROP t"), List.of(), List.of("DROP u"), List.of(), List.of("DELETE v"));
    }

    @Test
    void outside_a_migration_ddl_keeps_the_name_that_stored_traps_have() {
        SqlStatements ddl = SqlStatementNames.POSTGRES.of("-- V2\nalter table t add a int");

        assertThat(new SqlTransaction(false).execute(ddl).text()).isEqualTo("ALTER");
        assertThat(new SqlTransaction(true).execute(ddl).text()).isEqualTo("ALTER t");
    }
}
