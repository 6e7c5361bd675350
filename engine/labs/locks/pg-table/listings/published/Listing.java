import java.sql.*;
import java.time.OffsetDateTime;
import javax.sql.DataSource;

/** A row that names an owner, and says until when. */
abstract class Listing {
  // What the application brings.
  DataSource db;
  String lock;
  String me;
  long ttl; // ms
  long retry; // ms
  Iterable<String> job;
  Resource resource;
  interface Resource { void write(String item, long... token); }

  void run() throws Exception {
    //@ [show]
    var take = """
        INSERT INTO locks VALUES (?, ?, ?)
        ON CONFLICT (name) DO UPDATE SET owner = excluded.owner, until = excluded.until
        WHERE locks.until < ?""";
    for (;; Thread.sleep(retry)) { //@ again
      try (var conn = db.getConnection()) {
        var now = OffsetDateTime.now();
        if (update(conn, take, lock, me, now.plusNanos(ttl * 1_000_000), now) > 0) break; //@ lock !pg-own-clock
      }
    }
    for (var item : job) { // the lock is mine //@ work
      resource.write(item); //@ check write
    }
    try (var conn = db.getConnection()) {
      update(conn, "DELETE FROM locks WHERE name = ?", lock); //@ release !pg-deletes-any
    } //@ close
    //@ [hide]
  }

  static int update(Connection conn, String sql, Object... values) throws SQLException {
    return prepare(conn, sql, values).executeUpdate();
  }

  /** It is closed with its connection. */
  static PreparedStatement prepare(Connection conn, String sql, Object... values) throws SQLException {
    var statement = conn.prepareStatement(sql);
    for (int i = 0; i < values.length; i++) statement.setObject(i + 1, values[i]);
    return statement;
  }
}
