import { type FormEvent, useState } from "react";
import {
  type EtcdRelease,
  MEMBERS_MAX,
  NEWEST,
  type RaftSettings,
  RELEASES,
  type RunConfig,
  type RunSpec,
  type Timing,
  type TimingProfile,
  timingOf,
} from "../../../../engine/index.ts";
import type { Language } from "../../../i18n/language.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { startFromLogs } from "../../../playback/live/stack.ts";
import { usePlayer, useView, useRunState } from "../../../playback/live/use.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { Check, Range, TextField } from "../../../shared/ui/field.tsx";
import { Select } from "../../../shared/ui/select.tsx";
import { ClusterSetting } from "../describe/setting.tsx";
import { QUOTA_KB, quotaOf, quotaText } from "./etcd/quota.ts";
import { MembersSection } from "./members-section.tsx";
import { PANEL_MESSAGES } from "./messages.ts";
import css from "./panels.module.css";
import { TimerRuleField } from "./timer-rule-field.tsx";

const PROFILES: readonly TimingProfile[] = ["paper", "wide", "etcd"];
const CLIENTS_MAX = 3;

function describeTiming(
  { lang, millis }: Language,
  { tick, electionTicks, electionSpreadTicks, heartbeatTicks }: Timing,
): string {
  return PANEL_MESSAGES[lang].clusterTimingSummary(
    millis(tick * electionTicks),
    millis(tick * (electionTicks + electionSpreadTicks)),
    millis(tick * heartbeatTicks),
  );
}

/** The Cluster panel: the current members and settings, and the form that starts a new run. */
export default function ClusterPanel() {
  const spec = useRunState((state) => state.spec);
  return (
    <div className={css["panel"]}>
      <MembersSection />
      <LiveSettings />
      {/* The key resets the form for each new run. */}
      <RunForm key={JSON.stringify(spec)} spec={spec} />
    </div>
  );
}

/** These settings apply to all members at once, so that their effect can be compared within one run. */
function LiveSettings() {
  const { text } = useLanguage();
  const messages = useMessages(PANEL_MESSAGES);
  const player = usePlayer();
  const settings = useView((view) => view.settings);
  const set = (part: Partial<RaftSettings>): void =>
    void player.dispatch({ type: "settings", settings: { ...settings, ...part } });
  return (
    <section className={css["section"]} aria-label={messages.settingsHeading}>
      <h3>{messages.settingsHeading}</h3>
      <Check
        label={messages.clusterPreVote}
        checked={settings.preVote}
        what={messages.clusterPreVoteWhat}
        onChange={(preVote) => set({ preVote })}
      />
      <Check
        label={messages.clusterCheckQuorum}
        checked={settings.checkQuorum}
        what={messages.clusterCheckQuorumWhat}
        onChange={(checkQuorum) => set({ checkQuorum, ...(!checkQuorum && { readOnly: "safe" }) })}
      />
      <Select
        label={messages.settingsReads}
        value={settings.readOnly}
        options={(["safe", "lease-based"] as const).map((value) => ({ value, text: text(`settings.reads.${value}`) }))}
        what={text(`settings.reads.${settings.readOnly}.what`)}
        onChange={(value) =>
          set(value === "lease-based" ? { readOnly: "lease-based", checkQuorum: true } : { readOnly: "safe" })
        }
      />
    </section>
  );
}

function without(config: RunConfig, field: "initialLogs" | "timerRule" | "timers"): RunConfig {
  const { [field]: _omitted, ...others } = config;
  return others;
}

function withQuota(config: RunConfig, typed: string): RunConfig {
  const { quotaBytes, ...others } = config.etcd ?? {};
  return typed === quotaText(quotaBytes) ? config : { ...config, etcd: { ...others, ...quotaOf(typed) } };
}

function RunForm({ spec }: { readonly spec: RunSpec }) {
  const language = useLanguage();
  const messages = useMessages(PANEL_MESSAGES);
  const { text } = language;
  const player = usePlayer();
  const placement = useRunState((state) => state.placement);
  const labels = useRunState((state) => state.labels);
  // A new run keeps the current pre-vote and check-quorum settings. Reads and rules return to their defaults.
  const preVote = useView((view) => view.settings.preVote);
  const checkQuorum = useView((view) => view.settings.checkQuorum);
  const [chosen, setConfig] = useState<RunConfig>(spec.config);
  const [quota, setQuota] = useState(quotaText(spec.config.etcd?.quotaBytes));
  const isEtcd = chosen.system === "etcd" && chosen.lab === undefined;
  const isDescribed = chosen.topology !== undefined;
  const config = isEtcd ? withQuota(chosen, quota) : chosen;
  const [seed, setSeed] = useState(String(spec.seed));
  const valid = /^\d{1,16}$/u.test(seed) && Number.isSafeInteger(Number(seed));
  const ready = valid && quotaOf(quota) !== null;
  const set = (part: Partial<RunConfig>): void => setConfig((before) => ({ ...before, ...part }));
  const changed = JSON.stringify(config) !== JSON.stringify(spec.config) || seed !== String(spec.seed);

  const start = (event: FormEvent): void => {
    event.preventDefault();
    if (!ready) return;
    const next = { seed: Number(seed), config: { ...config, preVote, checkQuorum } };
    if (config.initialLogs) void startFromLogs(player, next, labels);
    else void player.restart(next).then((started) => (started ? player.play() : undefined));
  };

  return (
    <form className={css["section"]} onSubmit={start}>
      <h3>{messages.clusterHeading}</h3>
      {isEtcd || isDescribed ? <ClusterSetting /> : null}
      <div className={css["sliders"]}>
        {isDescribed ? null : (
          <Range
            label={messages.clusterMembers}
            value={config.members}
            min={1}
            max={MEMBERS_MAX}
            step={1}
            valueText={String(config.members)}
            // Initial logs fit only the number of members that they were written for.
            onChange={(members) => setConfig((before) => ({ ...without(before, "initialLogs"), members }))}
          />
        )}
        <Range
          label={messages.clusterClients}
          value={config.clients}
          min={0}
          max={CLIENTS_MAX}
          step={1}
          valueText={String(config.clients)}
          onChange={(clients) => set({ clients })}
        />
      </div>
      {isDescribed ? null : (
        <Select
          label={messages.clusterTiming}
          value={config.timers ? "own" : config.timing}
          options={[...(config.timers ? (["own"] as const) : []), ...PROFILES].map((profile) => ({
            value: profile,
            text: text(`cluster.timing.${profile}`),
          }))}
          what={describeTiming(language, timingOf(config))}
          onChange={(value) => {
            const timing = PROFILES.find((profile) => profile === value);
            if (timing) setConfig((before) => ({ ...without(before, "timers"), timing }));
          }}
        />
      )}
      {config.lab === undefined ? (
        <TimerRuleField
          value={config.timerRule}
          onChange={(timerRule) =>
            setConfig((before) => ({ ...without(before, "timerRule"), ...(timerRule && { timerRule }) }))
          }
        />
      ) : null}
      {isEtcd ? (
        <EtcdRunFields
          release={config.etcd?.release}
          quota={quota}
          onRelease={(release) => set({ etcd: { ...chosen.etcd, release } })}
          onQuota={setQuota}
        />
      ) : null}
      {isEtcd && !isDescribed && config.etcd?.outside === undefined ? (
        <Check
          label={messages.clusterServices}
          checked={config.etcd?.services === true}
          what={messages.clusterServicesWhat}
          onChange={(services) => set({ etcd: { ...chosen.etcd, services } })}
        />
      ) : null}
      <TextField
        label={messages.clusterSeed}
        inputMode="numeric"
        value={seed}
        problem={valid ? null : messages.clusterSeedInvalid(Number.MAX_SAFE_INTEGER)}
        what={messages.clusterSeedWhat}
        onChange={setSeed}
      />
      <div className={css["buttons"]}>
        <Button type="submit" look="solid" disabled={!ready}>
          {changed ? messages.clusterStart : messages.clusterRestart}
        </Button>
        <Button onClick={() => setSeed(String(crypto.getRandomValues(new Uint32Array(1))[0] ?? 0))}>
          {messages.clusterSeedRandom}
        </Button>
      </div>
      <p className={css["quiet"]}>
        {messages.clusterNewRun} {messages.clusterNewRunSettings}{" "}
        {placement === "workers" ? messages.clusterPlacementWorkers : messages.clusterPlacementInline}
      </p>
    </form>
  );
}

interface EtcdRunFieldsProps {
  readonly release: EtcdRelease | undefined;
  /** The raw input. */
  readonly quota: string;
  readonly onRelease: (release: EtcdRelease) => void;
  readonly onQuota: (quota: string) => void;
}

/** The etcd-only fields of the new-run form: release and quota. */
function EtcdRunFields({ release = NEWEST, quota, onRelease, onQuota }: EtcdRunFieldsProps) {
  const { number } = useLanguage();
  const messages = useMessages(PANEL_MESSAGES);
  const range = { min: number(QUOTA_KB.min), max: number(QUOTA_KB.max) };
  return (
    <>
      <Select
        label={messages.clusterRelease}
        value={release}
        options={RELEASES.map((value) => ({ value, text: `etcd ${value}` }))}
        what={messages.clusterReleaseWhat}
        onChange={(value) => onRelease(RELEASES.find((known) => known === value) ?? release)}
      />
      <TextField
        label={messages.clusterQuota}
        value={quota}
        problem={quotaOf(quota) === null ? messages.clusterQuotaInvalid(range.min, range.max) : null}
        what={messages.clusterQuotaWhat}
        onChange={onQuota}
      />
    </>
  );
}
