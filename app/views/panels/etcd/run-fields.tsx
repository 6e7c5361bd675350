/** The etcd-only fields of the new-run form: release and quota. */
import { NEWEST, type Release, RELEASES } from "../../../../engine/index.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { TextField } from "../../../shared/ui/field.tsx";
import { Select } from "../../../shared/ui/select.tsx";
import { QUOTA_KB, quotaOf } from "./quota.ts";

interface Props {
  readonly release: Release | undefined;
  /** The raw input. */
  readonly quota: string;
  readonly onRelease: (release: Release) => void;
  readonly onQuota: (quota: string) => void;
}

export function EtcdRunFields({ release = NEWEST, quota, onRelease, onQuota }: Props) {
  const { text, number } = useLanguage();
  const range = { min: number(QUOTA_KB.min), max: number(QUOTA_KB.max) };
  return (
    <>
      <Select
        label={text("cluster.release")}
        value={release}
        options={RELEASES.map((value) => ({ value, text: `etcd ${value}` }))}
        what={text("cluster.release.what")}
        onChange={(value) => onRelease(RELEASES.find((known) => known === value) ?? release)}
      />
      <TextField
        label={text("cluster.quota")}
        value={quota}
        problem={quotaOf(quota) === null ? text("cluster.quota.invalid", range) : null}
        what={text("cluster.quota.what")}
        onChange={onQuota}
      />
    </>
  );
}
