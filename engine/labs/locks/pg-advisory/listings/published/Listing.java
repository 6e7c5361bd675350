import java.sql.*;
import javax.sql.DataSource;

/** PostgreSQL's advisory lock. */
abstract class Listing {
  // What the application brings.
  DataSource db;
  String lock;
  Iterable<String> job;
  Resource resource;
  interface Resource { void write(String item, long... token); }

  void run() throws Exception {
    //@ [show]
    try (var conn = db.getConnection()) {
      query(conn, "SELECT pg_advisory_lock(hashtext(?))", lock); //@ lock !pg-of-session
      for (var item : job) { // the lock is mine //@ work
        resource.write(item); //@ check write
      }
      query(conn, "SELECT pg_advisory_unlock(hashtext(?))", lock); //@ release !pg-unlock-unread
    } //@ close
    // after an error or a refusal: disconnect, sleep, start over //@ again pause
    //@ [hide]
  }

  static ResultSet query(Connection conn, String sql, Object... values) throws SQLException {
    return prepare(conn, sql, values).executeQuery();
  }

  /** It is closed with its connection. */
  static PreparedStatement prepare(Connection conn, String sql, Object... values) throws SQLException {
    var statement = conn.prepareStatement(sql);
    for (int i = 0; i < values.length; i++) statement.setObject(i + 1, values[i]);
    return statement;
  }
}
