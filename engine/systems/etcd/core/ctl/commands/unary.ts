/** A command that makes one RPC and prints its response. */
import type { EtcdError } from "../../api/errors.ts";
import type { RequestOf, ResponseOf, UnaryMethod } from "../../api/methods.ts";
import { command, type CtlCommand, type Ctl, EXIT } from "../ctl.ts";

interface Unary<M extends UnaryMethod> {
  readonly method: M;
  /** Builds the request, and exits if the arguments are invalid. Called again once the client exists. */
  readonly body: (ctl: Ctl) => Partial<RequestOf<M>>;
  /** Validation to run before the client is created, if it differs from `body`. */
  readonly early?: (ctl: Ctl) => void;
  /** Returns false while more input is needed. */
  readonly ready?: (ctl: Ctl) => boolean;
  /** Whether `--command-timeout` applies. */
  readonly limited: boolean;
  readonly show: (ctl: Ctl, response: ResponseOf<M>) => void;
  readonly refused?: (ctl: Ctl, error: EtcdError) => never;
}

export function unary<M extends UnaryMethod>(of: Unary<M>): CtlCommand {
  return command({
    needs: "client",
    check: (ctl) => {
      if (of.ready?.(ctl) === false) return false;
      (of.early ?? of.body)(ctl);
      return true;
    },
    start: (ctl) => ({
      ticket: ctl.call(of.method, of.body(ctl), { deadline: of.limited ? ctl.deadline() : null }),
    }),
    on: (ctl, state, outcome) => {
      if (outcome.type === "failed" && outcome.ticket === state.ticket)
        return of.refused === undefined ? ctl.fail(EXIT.error, outcome.error) : of.refused(ctl, outcome.error);
      if (outcome.type !== "answer" || outcome.ticket !== state.ticket) return state;
      of.show(ctl, outcome.body as ResponseOf<M>);
      return ctl.exit();
    },
  });
}
