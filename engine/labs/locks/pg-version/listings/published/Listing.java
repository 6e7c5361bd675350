import java.sql.*;
import javax.sql.DataSource;

/** No lock: an update under a version column. */
abstract class Listing {
  // What the application brings.
  DataSource db;
  String lock;
  String me;
  abstract int think(int value);

  void run() throws Exception {
    //@ [show]
    try (var conn = db.getConnection()) {
      for (;;) {
        var read = row(conn, "SELECT value, version FROM counters WHERE name = ?", lock); //@ read
        int next = think(read.getInt("value")); //@ think
        int rows = update(conn, "UPDATE counters"
            + " SET value = ?, version = version + 1, writer = ?"
            + " WHERE name = ? AND version = ?", next, me, lock, read.getInt("version")); //@ update !pg-version-guards
        if (rows > 0) return;
      }
    } //@ close
    // after an error: sleep, start over //@ again pause !pg-unknown
    //@ [hide]
  }

  static ResultSet row(Connection conn, String sql, Object... values) throws SQLException {
    var rows = prepare(conn, sql, values).executeQuery();
    if (!rows.next()) throw new SQLException("no row");
    return rows;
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
