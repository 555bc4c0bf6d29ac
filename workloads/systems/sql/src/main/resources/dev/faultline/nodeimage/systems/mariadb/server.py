"""The MariaDB server of this node."""
from mysqld import Mysqld, sql

# A server refuses clients until its agent has given it a role. Before that, it may have commits that no other server has.
REFUSE_CLIENTS = "--max-user-connections=-1"
ADMIT_CLIENTS = "SET GLOBAL max_user_connections = @@max_connections"


def number(gtid):
    return int(gtid.rpartition("-")[2] or 0)


def position():
    return number(sql("SELECT @@gtid_binlog_pos AS gtid")["gtid"])


class Server(Mysqld):
    def __init__(self, arguments, semi_sync):
        super().__init__("mariadb", ["mariadbd", "--skip-slave-start", REFUSE_CLIENTS, *arguments])
        self.semi_sync = int(semi_sync)

    def lead(self):
        sql("STOP SLAVE", "RESET SLAVE ALL")
        sql(f"SET GLOBAL rpl_semi_sync_master_enabled = {self.semi_sync}", "SET GLOBAL read_only = 0", ADMIT_CLIENTS)

    def follow(self, primary):
        sql(
            "STOP SLAVE",
            f"SET GLOBAL rpl_semi_sync_master_enabled = 0, GLOBAL rpl_semi_sync_slave_enabled = {self.semi_sync}",
            "SET GLOBAL gtid_slave_pos = @@gtid_binlog_pos",
            f"CHANGE MASTER TO MASTER_HOST = '{primary}', MASTER_USER = 'replica', MASTER_USE_GTID = slave_pos,"
            " MASTER_CONNECT_RETRY = 1, MASTER_HEARTBEAT_PERIOD = 0.5",
            "START SLAVE",
            ADMIT_CLIENTS,
        )

    def keep_following(self):
        """Whether it does now. The relay log survives the start of one thread only while the other runs."""
        status = sql("SHOW SLAVE STATUS")
        threads = status["Slave_IO_Running"], status["Slave_SQL_Running"]
        if threads == ("No", "Yes"):
            sql("START SLAVE IO_THREAD")
        return threads == ("Yes", "Yes")

    def stop_following(self):
        """Whether all that it received is applied."""
        received = sql("STOP SLAVE IO_THREAD", "SHOW SLAVE STATUS")["Gtid_IO_Pos"]
        return sql(f"SELECT MASTER_GTID_WAIT('{received}', 10) AS late")["late"] == 0
