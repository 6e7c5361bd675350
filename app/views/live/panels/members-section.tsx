import { useState } from "react";
import { type ConfView, nameOf, placeIn, type ProcessId } from "../../../../engine/index.ts";
import type { Language } from "../../../i18n/language.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { usePlayer, useView } from "../../../playback/live/use.ts";
import { confOf, confPlaceOf, leaderId, memberIds } from "../../../shared/view/facts.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { Select } from "../../../shared/ui/select.tsx";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { TOOL_MESSAGES } from "../cluster/tool-messages.ts";
import { nameList, ProcessName, useMemberNamer } from "../process-name.tsx";
import { membershipCommand, nextMemberId, stepsTo, type TargetRole, TARGET_ROLES, targetRoleOf } from "./membership.ts";
import { PANEL_MESSAGES } from "./messages.ts";
import css from "./panels.module.css";

/** The cluster's membership and the controls that change it. Every change goes through the leader. */
export function MembersSection() {
  const language = useLanguage();
  const messages = useMessages(PANEL_MESSAGES);
  const toolMessages = useMessages(TOOL_MESSAGES);
  const player = usePlayer();
  const conf = useView(confOf);
  const leader = useView(leaderId);
  const members = useView(memberIds);
  const next = nextMemberId(members);
  const nextName = useView((view) => (next === null ? "" : nameOf(view, next, "title")));
  const description = useView((view) => describeConf(language, view));
  const joint = conf.votersOutgoing.length > 0;

  const add = async (operation: "add-voter" | "add-learner"): Promise<void> => {
    if (next === null || leader === null) return;
    const refused = await player.dispatch({ type: "spawn", process: next });
    if (refused === null) await player.dispatch(membershipCommand(leader, [{ operation, id: next }]));
  };
  const disabledReason = leader === null ? toolMessages.noLeader : next === null ? messages.membershipFull : null;
  return (
    <section className={css["section"]} aria-label={messages.membershipHeading}>
      <h3>{messages.membershipHeading}</h3>
      <p>{description}</p>
      <div className={css["buttons"]}>
        <Button disabled={disabledReason !== null} onClick={() => void add("add-learner")}>
          {messages.membershipAddLearner(nextName)}
        </Button>
        <Button disabled={disabledReason !== null} onClick={() => void add("add-voter")}>
          {messages.membershipAddVoter(nextName)}
        </Button>
        {joint ? (
          <Button
            look="solid"
            disabled={leader === null}
            onClick={() =>
              leader === null ? undefined : void player.dispatch(membershipCommand(leader, [], "explicit"))
            }
          >
            {messages.membershipLeaveJoint}
          </Button>
        ) : null}
      </div>
      {disabledReason === null ? null : (
        <p className={css["quiet"]} role="status">
          {disabledReason}
        </p>
      )}
      <details className={css["more"]}>
        <summary>{messages.membershipSeveral}</summary>
        <JointChangeForm conf={conf} leader={leader} members={members} />
      </details>
    </section>
  );
}

function describeConf({ lang }: Language, view: Mirror): string {
  const conf = confOf(view);
  const messages = PANEL_MESSAGES[lang];
  const voters = nameList(view, conf.voters, "title");
  const learners = nameList(view, [...new Set([...conf.learners, ...conf.learnersNext])], "title");
  const outgoing = nameList(view, conf.votersOutgoing, "title");
  const first = outgoing === "" ? messages.membershipVoters(voters) : messages.membershipJoint(outgoing, voters);
  return learners === "" ? first : `${first} ${messages.membershipLearners(learners)}`;
}

interface JointChangeProps {
  readonly conf: ConfView;
  readonly leader: ProcessId | null;
  readonly members: readonly ProcessId[];
}

/** A form that sets each server's role, and submits them as one membership change. */
function JointChangeForm({ conf, leader, members }: JointChangeProps) {
  const messages = useMessages(PANEL_MESSAGES);
  const toolMessages = useMessages(TOOL_MESSAGES);
  const player = usePlayer();
  const [roles, setRoles] = useState<ReadonlyMap<ProcessId, TargetRole>>(new Map());
  const [isExplicit, setExplicit] = useState(false);
  const name = useMemberNamer("title");
  const steps = stepsTo(conf, roles);
  const next = nextMemberId(members);
  const propose = async (to: ProcessId): Promise<void> => {
    const refused = await player.dispatch(membershipCommand(to, steps, isExplicit ? "explicit" : "auto"));
    if (refused === null) setRoles(new Map());
  };
  return (
    <div className={css["section"]}>
      <p className={css["quiet"]}>{messages.membershipSeveralWhat}</p>
      <div className={css["sliders"]}>
        {members.map((id) => (
          <Select
            key={id}
            label={name(id)}
            value={roles.get(id) ?? targetRoleOf(placeIn(conf, id))}
            options={TARGET_ROLES.map((role) => ({ value: role, text: messages.membershipRole[role] }))}
            onChange={(value) => {
              const role = TARGET_ROLES.find((known) => known === value);
              if (role !== undefined) setRoles(new Map([...roles, [id, role]]));
            }}
          />
        ))}
      </div>
      <Select
        label={messages.membershipTransition}
        value={isExplicit ? "explicit" : "auto"}
        options={[
          { value: "auto", text: messages.membershipTransitionAuto },
          { value: "explicit", text: messages.membershipTransitionExplicit },
        ]}
        onChange={(value) => setExplicit(value === "explicit")}
      />
      <div className={css["buttons"]}>
        <Button
          look="solid"
          disabled={leader === null || steps.length === 0}
          onClick={() => (leader === null ? undefined : void propose(leader))}
        >
          {messages.membershipPropose(steps.length)}
        </Button>
        <Button
          disabled={next === null}
          onClick={() => (next === null ? undefined : void player.dispatch({ type: "spawn", process: next }))}
        >
          {toolMessages.spawn(next === null ? "" : name(next))}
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
  const messages = useMessages(PANEL_MESSAGES);
  const place = useView(confPlaceOf(id));
  return (
    <li>
      <b>
        <ProcessName id={id} form="title" />
      </b>{" "}
      {messages.membershipPlace[place]}
    </li>
  );
}
