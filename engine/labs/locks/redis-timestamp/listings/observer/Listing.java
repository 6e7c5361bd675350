import redis.clients.jedis.Jedis;

/** Tells what has become of the old Redis lock, and never asks for it. */
abstract class Listing {
  // What the application brings.
  Jedis jedis; // one connection
  String lock;
  long retry; // ms
  abstract void tell(String news);

  void run() throws Exception {
    //@ [show]
    // jedis has a socket timeout of 500 ms
    String seen = null, told = null;
    for (;;) {
      String value = jedis.get(lock); // null: it is free //@ look
      String news = value != null && !value.equals(seen) ? "acquired"
          : seen == null || "expired".equals(told) ? null
          : Long.parseLong(seen) < System.currentTimeMillis() ? "expired"
          : value == null ? "released" : null;
      if (news != null) { tell(news); told = news; } //@ tell
      seen = value;
      Thread.sleep(retry); //@ pause
    }
    //@ [hide]
  }
}
