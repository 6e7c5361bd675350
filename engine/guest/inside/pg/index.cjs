// @ts-expect-error The package has no types.
const pg = require("pg");

require("./connection.ts").Connection.DatabaseError = pg.DatabaseError;
require("./origins.ts").keepOrigins(pg.Client.prototype, pg.Pool.prototype);
module.exports = pg;
