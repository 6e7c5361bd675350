import { useState } from "react";
import { type ConfView, type ProcessId, placeIn } from "../../../engine/index.ts";
import type { Language } from "../../i18n/language.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { usePlayer, useView } from "../../playback/live/use.ts";
import { confOf, confPlaceOf, leaderId, memberIds } from "../../playback/store/selectors.ts";
import { Button } from "../../shared/ui/button.tsx";
import { Select } from "../../shared/ui/select.tsx";
import { membershipCommand, nextMemberId, stepsTo, type TargetRole, TARGET_ROLES, targetRoleOf } from "./membership.ts";
import css from "./panels.module.css";

/** The cluster's membership and the controls that change it. Every change goes through the leader. */
export function MembersSection() {
  const language = useLanguage();
  const { text } = language;
  const player = usePlayer();
  const conf = useView(confOf);
  const leader = useView(leaderId);
  const members = useView(memberIds);
  const next = nextMemberId(members);
  const joint = conf.votersOutgoing.length > 0;

  const add = async (operation: "add-voter" | "add-learner"): Promise<void> => {
    if (next === null || leader === null) return;
    const refused = await player.dispatch({ type: "spawn", process: next });
    if (refused === null) await player.dispatch(membershipCommand(leader, [{ operation, id: next }]));
  };
  const disabledReason =
    leader === null ? text("membership.no-leader") : next === null ? text("membership.full") : null;
  return (
    <section className={css["section"]} aria-label={text("membership.heading")}>
      <h3>{text("membership.heading")}</h3>
      <p>{describeConf(language, conf)}</p>
      <div className={css["buttons"]}>
        <Button disabled={disabledReason !== null} onClick={() => void add("add-learner")}>
          {text("membership.add-learner", { id: next ?? "" })}
        </Button>
        <Button disabled={disabledReason !== null} onClick={() => void add("add-voter")}>
          {text("membership.add-voter", { id: next ?? "" })}
        </Button>
        {joint ? (
          <Button
            look="solid"
            disabled={leader === null}
            onClick={() =>
              leader === null ? undefined : void player.dispatch(membershipCommand(leader, [], "explicit"))
            }
          >
            {text("membership.leave-joint")}
          </Button>
        ) : null}
      </div>
      {disabledReason === null ? null : (
        <p className={css["quiet"]} role="status">
          {disabledReason}
        </p>
      )}
      <details className={css["more"]}>
        <summary>{text("membership.several")}</summary>
        <JointChangeForm conf={conf} leader={leader} members={members} />
      </details>
    </section>
  );
}

function describeConf({ text }: Language, conf: ConfView): string {
  const voters = conf.voters.join(" ");
  const learners = [...new Set([...conf.learners, ...conf.learnersNext])].join(" ");
  const outgoing = conf.votersOutgoing.join(" ");
  const first =
    outgoing === "" ? text("membership.voters", { voters }) : text("membership.joint", { outgoing, voters });
  return learners === "" ? first : `${first} ${text("membership.learners", { learners })}`;
}

interface JointChangeProps {
  readonly conf: ConfView;
  readonly leader: ProcessId | null;
  readonly members: readonly ProcessId[];
}

/** A form that sets each server's role, and submits them as one membership change. */
function JointChangeForm({ conf, leader, members }: JointChangeProps) {
  const { text } = useLanguage();
  const player = usePlayer();
  const [roles, setRoles] = useState<ReadonlyMap<ProcessId, TargetRole>>(new Map());
  const [isExplicit, setExplicit] = useState(false);
  const steps = stepsTo(conf, roles);
  const next = nextMemberId(members);
  const propose = async (to: ProcessId): Promise<void> => {
    const refused = await player.dispatch(membershipCommand(to, steps, isExplicit ? "explicit" : "auto"));
    if (refused === null) setRoles(new Map());
  };
  return (
    <div className={css["section"]}>
      <p className={css["quiet"]}>{text("membership.several.what")}</p>
      <div className={css["sliders"]}>
        {members.map((id) => (
          <Select
            key={id}
            label={id}
            value={roles.get(id) ?? targetRoleOf(placeIn(conf, id))}
            options={TARGET_ROLES.map((role) => ({ value: role, text: text(`membership.role.${role}`) }))}
            onChange={(value) => {
              const role = TARGET_ROLES.find((known) => known === value);
              if (role !== undefined) setRoles(new Map([...roles, [id, role]]));
            }}
          />
        ))}
      </div>
      <Select
        label={text("membership.transition")}
        value={isExplicit ? "explicit" : "auto"}
        options={[
          { value: "auto", text: text("membership.transition.auto") },
          { value: "explicit", text: text("membership.transition.explicit") },
        ]}
        onChange={(value) => setExplicit(value === "explicit")}
      />
      <div className={css["buttons"]}>
        <Button
          look="solid"
          disabled={leader === null || steps.length === 0}
          onClick={() => (leader === null ? undefined : void propose(leader))}
        >
          {text("membership.propose", { count: steps.length })}
        </Button>
        <Button
          disabled={next === null}
          onClick={() => (next === null ? undefined : void player.dispatch({ type: "spawn", process: next }))}
        >
          {text("membership.spawn", { id: next ?? "" })}
        </Button>
      </div>
      <ul className={css["roles"]}>
        {members.map((id) => (
          <CurrentRole key={id} id={id} />
        ))}
      </ul>
    </div>
  );
}

function CurrentRole({ id }: { readonly id: ProcessId }) {
  const { text } = useLanguage();
  const place = useView(confPlaceOf(id));
  return (
    <li>
      <b>{id}</b> {text(`membership.place.${place}`)}
    </li>
  );
}
