import java.sql.*;
import javax.sql.DataSource;

/** A row that a transaction has selected FOR UPDATE. */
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
      conn.setAutoCommit(false); //@ begin
      var take = "SELECT name FROM jobs WHERE name = ? FOR UPDATE"; // NOWAIT, SKIP LOCKED
      row(conn, take, lock); // throws if there is none //@ lock !pg-row-unbounded
      for (var item : job) { // the lock is mine //@ work
        resource.write(item); //@ check write
      }
      conn.commit(); //@ release
    } //@ close
    // after an error or a refusal: disconnect, sleep, start over //@ again pause
    //@ [hide]
  }

  static ResultSet row(Connection conn, String sql, Object... values) throws SQLException {
    var rows = prepare(conn, sql, values).executeQuery();
    if (!rows.next()) throw new SQLException("no row");
    return rows;
  }

  /** It is closed with its connection. */
  static PreparedStatement prepare(Connection conn, String sql, Object... values) throws SQLException {
    var statement = conn.prepareStatement(sql);
    for (int i = 0; i < values.length; i++) statement.setObject(i + 1, values[i]);
    return statement;
  }
}
