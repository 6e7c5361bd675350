/** `etcdctl auth enable`, `disable` and `status`. */
import type { Micros } from "../../../../../base/units.ts";
import { errorName } from "../../api/errors.ts";
import type { EtcdTicket } from "../../client/channel.ts";
import { command, EXIT } from "../ctl.ts";
import { unary } from "./unary.ts";

/** If the root user lacks the root role, the command creates and grants the role, then retries. */
interface Enabling {
  readonly pc: "enable" | "make-role" | "grant-role";
  readonly ticket: EtcdTicket;
  readonly deadline: Micros;
}

export const enable = command<Enabling>({
  needs: "client",
  check: (ctl) => {
    if (ctl.words.length > 0) ctl.fail(EXIT.badArgs, "auth enable command does not accept any arguments");
  },
  start: (ctl) => {
    const deadline = ctl.deadline();
    return { pc: "enable", ticket: ctl.call("Auth/AuthEnable", {}, { deadline }), deadline };
  },
  on: (ctl, { pc, ticket, deadline }, outcome) => {
    if ((outcome.type !== "answer" && outcome.type !== "failed") || outcome.ticket !== ticket)
      return { pc, ticket, deadline };
    const error = outcome.type === "failed" ? outcome.error : null;
    const name = error === null ? null : errorName(error);
    switch (pc) {
      case "enable":
        if (error === null) {
          ctl.print("Authentication Enabled\n");
          return ctl.exit();
        }
        if (name !== "RootRoleNotExist") return ctl.fail(EXIT.error, error);
        return { pc: "make-role", ticket: ctl.call("Auth/RoleAdd", { name: "root" }, { deadline }), deadline };
      case "make-role": {
        // This also fails when the role exists but has not been granted.
        if (error !== null) return ctl.fail(EXIT.error, error);
        const granting = ctl.call("Auth/UserGrantRole", { user: "root", role: "root" }, { deadline });
        return { pc: "grant-role", ticket: granting, deadline };
      }
      case "grant-role":
        if (error !== null) return ctl.fail(EXIT.error, error);
        return { pc: "enable", ticket: ctl.call("Auth/AuthEnable", {}, { deadline }), deadline };
    }
  },
});

export const disable = unary({
  method: "Auth/AuthDisable",
  limited: true,
  body: (ctl) => {
    if (ctl.words.length > 0) ctl.fail(EXIT.badArgs, "auth disable command does not accept any arguments");
    return {};
  },
  show: (ctl) => ctl.print("Authentication Disabled\n"),
});

export const status = unary({
  method: "Auth/AuthStatus",
  limited: true,
  body: (ctl) => {
    if (ctl.words.length > 0) ctl.fail(EXIT.badArgs, "auth status command does not accept any arguments");
    return {};
  },
  show: (ctl, response) => ctl.show({ type: "auth-status", response }),
});
