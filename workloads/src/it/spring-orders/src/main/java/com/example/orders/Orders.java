package com.example.orders;

import com.zaxxer.hikari.HikariDataSource;
import java.util.List;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;

/** Stores orders. The property {@code bug} turns on a mistake in the error handling. */
@Service
public class Orders {
    private static final String INSERT = "insert into orders values (?)";

    private final JdbcTemplate jdbc;
    private final String bug;

    Orders(JdbcTemplate jdbc, @Value("${bug:none}") String bug) {
        this.jdbc = jdbc;
        this.bug = bug;
    }

    public void place(long id) {
        try {
            jdbc.update(INSERT, id);
        } catch (DataAccessException e) {
            switch (bug) {
                case "retry" -> jdbc.update(INSERT, id);
                case "swallow" -> System.err.println("could not store order " + id);
                case "broken-pool" -> {
                    ((HikariDataSource) jdbc.getDataSource()).close();
                    throw e;
                }
                default -> throw e;
            }
        }
    }

    public List<Long> ids() {
        return jdbc.queryForList("select id from orders", Long.class);
    }
}
