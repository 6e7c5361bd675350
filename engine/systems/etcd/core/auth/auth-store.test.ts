import { describe, expect, it } from "vitest";
import { AuthRoleGrantPermissionRequest, InternalRaftRequest, Permission } from "../api/messages.ts";
import { create } from "../api/proto.ts";
import { type EtcdRelease, NEWEST } from "../releases.ts";
import { compareOf, EtcdStateFixture, lease, op, putOf, rangeOf, textOf, txnOf } from "../testing.ts";
import type { AuthInfo } from "./auth-store.ts";

type Given = Partial<InternalRaftRequest>;

const addUser = (name: string, password = "pw", noPassword = false): Given => ({
  authUserAdd: { name, password, options: { noPassword }, hashedPassword: "" },
});
const addRole = (name: string): Given => ({ authRoleAdd: { name } });
const grantRole = (user: string, role: string): Given => ({ authUserGrantRole: { user, role } });
const allow = (name: string, permType: Permission["permType"], key: string, rangeEnd = ""): Given => ({
  authRoleGrantPermission: create(AuthRoleGrantPermissionRequest, { name, perm: { permType, key, rangeEnd } }),
});

class Guarded extends EtcdStateFixture {
  constructor(release: EtcdRelease = NEWEST) {
    super({ release });
  }

  /** As a user, who was looked up at the present revision; null: nobody. */
  as(username: string | null, request: Given, revision = this.state.auth.revision): string | null {
    const header = { id: "1", username: username ?? "", authRevision: username === null ? 0 : revision };
    return textOf(this.apply({ ...request, header }).response);
  }

  /** A root, and a user `u` with the role `r`. */
  enabled(): this {
    for (const request of [
      addUser("root"),
      addRole("root"),
      grantRole("root", "root"),
      addUser("u"),
      addRole("r"),
      grantRole("u", "r"),
      { authEnable: {} },
    ])
      expect(this.as(null, request)).toBeNull();
    return this;
  }

  info(username: string): AuthInfo {
    return { username, revision: this.state.auth.revision };
  }
}

describe("users and roles", () => {
  it("empty, duplicate and unknown names are reported", () => {
    const bench = new Guarded();
    const outcome = (request: Given) => bench.as(null, request);
    expect(outcome(addUser(""))).toBe("user name is empty");
    expect(outcome(addUser("u"))).toBeNull();
    expect(outcome(addUser("u"))).toBe("user name already exists");
    expect(outcome(addRole(""))).toBe("role name is empty");
    expect(outcome(addRole("r"))).toBeNull();
    expect(outcome(addRole("r"))).toBe("role name already exists");
    expect(outcome(grantRole("x", "r"))).toBe("user name not found");
    expect(outcome(grantRole("u", "x"))).toBe("role name not found");
    expect(outcome(grantRole("u", "root")), "root needs not be added").toBeNull();
    expect(outcome({ authUserRevokeRole: { name: "u", role: "r" } })).toBe("role is not granted to the user");
    expect(outcome({ authUserRevokeRole: { name: "x", role: "r" } })).toBe("user name not found");
    expect(outcome({ authUserGet: { name: "x" } })).toBe("user name not found");
    expect(outcome({ authRoleGet: { role: "x" } })).toBe("role name not found");
    expect(outcome({ authUserDelete: { name: "x" } })).toBe("user name not found");
    expect(outcome({ authRoleDelete: { role: "x" } })).toBe("role name not found");
    expect(outcome({ authUserChangePassword: { name: "x", password: "", hashedPassword: "" } })).toBe(
      "user name not found",
    );
    expect(outcome(allow("x", "READ", "k"))).toBe("role name not found");
    expect(outcome({ authRoleGrantPermission: { name: "r", perm: null } })).toBe("permission not given");
    expect(outcome({ authRoleRevokePermission: { role: "r", key: "k", rangeEnd: "" } })).toBe(
      "permission is not granted to the role",
    );
  });

  it("each change increments the auth revision, and a no-op does not", () => {
    const bench = new Guarded();
    expect(bench.state.auth.revision).toBe(1);
    bench.as(null, addUser("u"));
    bench.as(null, addRole("r"));
    bench.as(null, grantRole("u", "r"));
    bench.as(null, grantRole("u", "r"));
    bench.as(null, addUser("u"));
    expect(bench.state.auth.revision).toBe(4);
    expect(bench.revision, "the store's own stands").toBe(1);
  });

  it("lists are sorted, and a deleted role is revoked from its users", () => {
    const bench = new Guarded();
    for (const name of ["b", "a"]) bench.as(null, addUser(name));
    for (const name of ["r2", "r1"]) bench.as(null, addRole(name));
    for (const role of ["r2", "r1"]) bench.as(null, grantRole("a", role));
    expect(bench.apply({ authUserList: {} }).response).toMatchObject({ users: ["a", "b"] });
    expect(bench.apply({ authRoleList: {} }).response).toMatchObject({ roles: ["r1", "r2"] });
    bench.as(null, { authRoleDelete: { role: "r1" } });
    expect(bench.apply({ authUserGet: { name: "a" } }).response).toMatchObject({ roles: ["r2"] });
  });

  it("a permission for the same range replaces the previous one, and the others are sorted by key", () => {
    const bench = new Guarded();
    bench.as(null, addRole("r"));
    for (const request of [allow("r", "READ", "k"), allow("r", "READ", "a", "b"), allow("r", "WRITE", "k")])
      bench.as(null, request);
    const perms = () => (bench.apply({ authRoleGet: { role: "r" } }).response as { perm: readonly Permission[] }).perm;
    expect(perms().map(({ permType, key, rangeEnd }) => [permType, key, rangeEnd])).toEqual([
      ["READ", "a", "b"],
      ["WRITE", "k", ""],
    ]);
    bench.as(null, { authRoleRevokePermission: { role: "r", key: "a", rangeEnd: "b" } });
    expect(perms()).toHaveLength(1);
  });

  it("3.5: an invalid range cannot be granted; 3.4 accepts it", () => {
    for (const [release, outcome] of [
      ["3.7.4", "invalid auth management"],
      ["3.4.23", null],
    ] as const) {
      const bench = new Guarded(release);
      bench.as(null, addRole("r"));
      expect(bench.as(null, allow("r", "READ", "z", "a"))).toBe(outcome);
      expect(bench.as(null, allow("r", "READ", ""))).toBe(outcome);
      expect(bench.as(null, allow("r", "READ", "z", "\0"))).toBeNull();
    }
  });

  it("the root role has every permission, which 3.5 lists", () => {
    for (const [release, count] of [
      ["3.7.4", 1],
      ["3.4.23", 0],
    ] as const) {
      const bench = new Guarded(release);
      bench.as(null, addRole("root"));
      expect(
        (bench.apply({ authRoleGet: { role: "root" } }).response as { perm: readonly object[] }).perm,
      ).toHaveLength(count);
    }
  });
});

describe("enabling and disabling auth", () => {
  it("requires a root user with the root role", () => {
    const bench = new Guarded();
    expect(bench.as(null, { authEnable: {} })).toBe("root user does not exist");
    bench.as(null, addUser("root"));
    expect(bench.as(null, { authEnable: {} })).toBe("root user does not have root role");
    bench.as(null, grantRole("root", "root"));
    expect(bench.as(null, { authEnable: {} })).toBeNull();
    expect(bench.state.auth.enabled).toBe(true);
  });

  it("the root user, the root role and that grant cannot be removed while auth is enabled", () => {
    const bench = new Guarded().enabled();
    expect(bench.as("root", { authUserDelete: { name: "root" } })).toBe("invalid auth management");
    expect(bench.as("root", { authRoleDelete: { role: "root" } })).toBe("invalid auth management");
    expect(bench.as("root", { authUserRevokeRole: { name: "root", role: "root" } })).toBe("invalid auth management");
    expect(bench.as("root", { authDisable: {} })).toBeNull();
    expect(bench.as(null, { authUserDelete: { name: "root" } })).toBeNull();
  });

  it("with auth disabled everything is allowed, and disabling it invalidates all tokens", () => {
    const bench = new Guarded().enabled();
    const token = bench.state.auth.addToken("u", "abc", 9);
    expect(bench.state.auth.infoOf(token)).toMatchObject({ username: "u" });
    bench.as("root", { authDisable: {} });
    expect(bench.state.auth.infoOf(token)).toBeNull();
    expect(bench.as(null, { put: putOf("k") })).toBeNull();
    bench.as(null, { authEnable: {} });
    expect(textOf(bench.state.auth.infoOf(token))).toBe("invalid auth token");
  });
});

describe("permission checks", () => {
  it("a request without a user name or with an old auth revision is rejected", () => {
    const bench = new Guarded().enabled();
    bench.as("root", allow("r", "WRITE", "k"));
    expect(bench.as(null, { put: putOf("k") })).toBe("user name is empty");
    expect(bench.as("u", { put: putOf("k") }, bench.state.auth.revision - 1)).toBe("revision of auth store is old");
    expect(bench.as("u", { put: putOf("k") })).toBeNull();
    expect(bench.as("nobody", { put: putOf("k") })).toBe("permission denied");
  });

  it("a put or a delete needs write permission, and read permission for prev_kv", () => {
    const bench = new Guarded().enabled();
    bench.as("root", allow("r", "WRITE", "k"));
    expect(bench.as("u", { put: putOf("k", "", { prevKv: true }) })).toBe("permission denied");
    expect(bench.as("u", { deleteRange: { key: "k", rangeEnd: "", prevKv: false } })).toBeNull();
    expect(bench.as("u", { deleteRange: { key: "k", rangeEnd: "", prevKv: true } })).toBe("permission denied");
    expect(bench.as("u", { deleteRange: { key: "k", rangeEnd: "l", prevKv: false } })).toBe("permission denied");
  });

  it("a range must be covered by the granted permissions, which may be combined", () => {
    const bench = new Guarded().enabled();
    const { auth } = bench.state;
    const outcome = (key: string, rangeEnd = "") =>
      textOf(auth.checkRange(bench.info("u"), rangeOf(key, { rangeEnd })));
    bench.as("root", allow("r", "READ", "a", "c"));
    bench.as("root", allow("r", "READWRITE", "c", "e"));
    bench.as("root", allow("r", "READ", "x"));
    bench.as("root", allow("r", "WRITE", "e", "g"));
    expect([outcome("a"), outcome("a", "e"), outcome("b", "d"), outcome("x")]).toEqual([null, null, null, null]);
    for (const [key, end] of [
      ["a", "f"],
      ["e", ""],
      ["x", "y"],
      ["a", "\0"],
      ["A", "b"],
    ] as const)
      expect(outcome(key, end)).toBe("permission denied");
    bench.as("root", allow("r", "READ", "e", "\0"));
    expect([outcome("a", "\0"), outcome("zzz")]).toEqual([null, null]);
  });

  it("a transaction is checked for all compares and both branches, including nested ones", () => {
    const bench = new Guarded().enabled();
    bench.as("root", allow("r", "WRITE", "w"));
    bench.as("root", allow("r", "READ", "r"));
    const outcome = (given: Parameters<typeof txnOf>[0]) => bench.as("u", { txn: txnOf(given) });
    expect(outcome({ compare: [compareOf("r", {})], success: [op.put("w")], failure: [op.get("r")] })).toBeNull();
    expect(outcome({ compare: [compareOf("w", {})] })).toBe("permission denied");
    expect(outcome({ failure: [op.put("r")] })).toBe("permission denied");
    expect(outcome({ success: [op.txn({ failure: [op.del("r")] })] })).toBe("permission denied");
  });

  it("attaching to or revoking a lease needs write permission for all of its keys", () => {
    const bench = new Guarded().enabled();
    bench.as("root", allow("r", "WRITE", "mine"));
    bench.grant(7);
    expect(bench.as("root", { put: putOf("theirs", "", { lease: lease(7) }) })).toBeNull();
    expect(bench.as("u", { put: putOf("mine", "", { lease: lease(7) }) })).toBe("permission denied");
    expect(bench.as("u", { leaseRevoke: { id: lease(7) } })).toBe("permission denied");
    expect(bench.as("root", { leaseRevoke: { id: lease(7) } })).toBeNull();
  });

  it("only root manages users and roles, but a user may read their own", () => {
    const bench = new Guarded().enabled();
    expect(bench.as("u", addUser("x"))).toBe("permission denied");
    expect(bench.as("u", { authUserList: {} })).toBe("permission denied");
    expect(bench.as(null, { authUserList: {} })).toBe("user name is empty");
    expect(bench.as("u", { authUserGet: { name: "u" } })).toBeNull();
    expect(bench.as("u", { authUserGet: { name: "root" } })).toBe("permission denied");
    expect(bench.as("u", { authRoleGet: { role: "r" } })).toBeNull();
    expect(bench.as("u", { authRoleGet: { role: "root" } })).toBe("permission denied");
  });
});

describe("passwords and tokens", () => {
  it("a wrong password and an unknown user get the same error, and a user without a password gets its own", () => {
    const bench = new Guarded().enabled();
    bench.as("root", addUser("n", "pw", true));
    const outcome = (name: string, password: string) => textOf(bench.state.auth.checkPassword(name, password));
    expect(outcome("u", "pw")).toBeNull();
    for (const [name, password] of [
      ["u", "no"],
      ["x", "pw"],
    ] as const)
      expect(outcome(name, password)).toBe("authentication failed, invalid user ID or password");
    bench.as("root", { authUserChangePassword: { name: "n", password: "new", hashedPassword: "" } });
    for (const password of ["pw", "", "new"])
      expect(outcome("n", password)).toBe("auth: authentication failed, password was given for no password user");
    expect(textOf(new Guarded().state.auth.checkPassword("u", "pw"))).toBe("authentication is not enabled");
  });

  it("a token includes the entry's index, and is invalidated by a password change or by deleting the user", () => {
    const bench = new Guarded().enabled();
    const { auth } = bench.state;
    const authenticate = () => {
      const { response } = bench.apply({ authenticate: { name: "u", password: "", simpleToken: "abcdefgh" } });
      return (response as { token: string }).token;
    };
    const first = authenticate();
    expect(first).toMatch(/^abcdefgh\.\d+$/u);
    expect(authenticate()).not.toBe(first);
    bench.as("root", allow("r", "READ", "k"));
    bench.as("root", { authRoleRevokePermission: { role: "r", key: "k", rangeEnd: "" } });
    expect(auth.infoOf(first), "at the revision of now").toEqual(bench.info("u"));
    bench.as("root", { authUserChangePassword: { name: "u", password: "new", hashedPassword: "" } });
    expect(textOf(auth.infoOf(first))).toBe("invalid auth token");
    const second = authenticate();
    bench.as("root", { authUserDelete: { name: "u" } });
    expect(textOf(auth.infoOf(second))).toBe("invalid auth token");
  });
});
