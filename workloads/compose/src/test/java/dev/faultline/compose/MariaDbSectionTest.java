package dev.faultline.compose;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The client that {@code init} writes for MariaDB, whose driver is shipped. */
class MariaDbSectionTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "MARIADB_DATABASE: shop, MARIADB_USER: ann, MARIADB_PASSWORD: a+b/c | shop?user=ann&password=a+b/c",
                "MYSQL_USER: ann, MYSQL_ROOT_PASSWORD: a+b/c"
                        + " | faultline?createDatabaseIfNotExist=true&user=root&password=a+b/c"
            })
    void it_logs_in_as_a_user_who_may_create_tables(String variables, String login, @TempDir Path folder)
            throws Exception {
        Path file = Files.writeString(
                folder.resolve("compose.yaml"),
                "services:\n  db:\n    image: mariadb:11\n    environment: {" + variables + "}\n");

        assertThat(Section.addTo(file, "compose.yaml", Map.of()))
                .contains("  client: jdbc:mariadb://{host}:{port}/" + login + "  #");

        String url = "jdbc:mariadb://db:3306/" + login;
        assertThat(DriverManager.getDriver(url).getPropertyInfo(url, null))
                .filteredOn(property -> property.name.equals("password"))
                .extracting(property -> property.value)
                .containsExactly("a+b/c");
    }
}
