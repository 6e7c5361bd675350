/** For a dialog that hands a run on: tells what real programs left in it. While it is ticked, the player gives the run masked. */
import { useEffect } from "react";
import { useBoth } from "../../i18n/use-both.ts";
import { useWorld, useWorldId } from "../../playback/store/use.ts";
import { patchWorld } from "../../playback/store/worlds.ts";
import { Check } from "../../shared/ui/field.tsx";

export function MaskChoice() {
  const of = useBoth();
  const world = useWorldId();
  const hasPrograms = useWorld(({ spec }) => spec.config.etcd?.outside !== undefined);
  const masked = useWorld((state) => state.masked === true);
  useEffect(() => () => patchWorld(world, { masked: false }), [world]);
  return hasPrograms ? (
    <>
      <p>
        <strong>
          {of([
            "This run holds all that the programs sent, passwords too.",
            "这次运行记录了程序发送的全部内容，包括密码。",
          ])}
        </strong>
      </p>
      <Check
        label={of(["Mask values and passwords", "遮盖值和密码"])}
        what={of([
          "Lengths and equality stay, so it replays. Keys, names, the console and pictures of the page are not masked. Other futures are left out.",
          "长度和相等关系不变，所以仍可重放。键、名字、控制台和页面截图不会遮盖；其他分支不包含在内。",
        ])}
        checked={masked}
        onChange={(on) => patchWorld(world, { masked: on })}
      />
    </>
  ) : null;
}
