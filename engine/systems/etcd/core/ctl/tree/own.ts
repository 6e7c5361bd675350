/** Definitions of the commands about the tool itself, such as help and completion. */
import { command, type CobraCommand, family } from "../cobra/command.ts";
import { flag } from "../cobra/flags.ts";

/** Help text per shell: how to load the completion script for one session, and how to install it. */
const COMPLETION_HELP = {
  bash: `Generate the autocompletion script for the bash shell.

This script depends on the 'bash-completion' package.
If it is not installed already, you can install it via your OS's package manager.

To load completions in your current shell session:

	source <(etcdctl completion bash)

To load completions for every new session, execute once:

#### Linux:

	etcdctl completion bash > /etc/bash_completion.d/etcdctl

#### macOS:

	etcdctl completion bash > $(brew --prefix)/etc/bash_completion.d/etcdctl

You will need to start a new shell for this setup to take effect.`,
  zsh: `Generate the autocompletion script for the zsh shell.

If shell completion is not already enabled in your environment you will need
to enable it.  You can execute the following once:

	echo "autoload -U compinit; compinit" >> ~/.zshrc

To load completions in your current shell session:

	source <(etcdctl completion zsh); compdef _etcdctl etcdctl

To load completions for every new session, execute once:

#### Linux:

	etcdctl completion zsh > "\${fpath[1]}/_etcdctl"

#### macOS:

	etcdctl completion zsh > $(brew --prefix)/share/zsh/site-functions/_etcdctl

You will need to start a new shell for this setup to take effect.`,
  fish: `Generate the autocompletion script for the fish shell.

To load completions in your current shell session:

	etcdctl completion fish | source

To load completions for every new session, execute once:

	etcdctl completion fish > ~/.config/fish/completions/etcdctl.fish

You will need to start a new shell for this setup to take effect.`,
  powershell: `Generate the autocompletion script for powershell.

To load completions in your current shell session:

	etcdctl completion powershell | Out-String | Invoke-Expression

To load completions for every new session, add the output of the above command
to your powershell profile.`,
} as const;

const completionOf = (shell: keyof typeof COMPLETION_HELP, more: Partial<CobraCommand> = {}) =>
  command(
    shell,
    `Generate the autocompletion script for ${shell}`,
    [flag("bool", "no-descriptions", "disable completion descriptions")],
    { long: COMPLETION_HELP[shell], wordCount: 0, ...more },
  );

export const COMPLETION = family(
  "completion",
  "Generate the autocompletion script for the specified shell",
  [
    completionOf("bash", { flagsInUseLine: false }),
    completionOf("zsh"),
    completionOf("fish"),
    completionOf("powershell"),
  ],
  {
    wordCount: 0,
    long: `Generate the autocompletion script for etcdctl for the specified shell.
See each sub-command's help for details on how to use the generated script.`,
  },
);

export const helpOf = (tool: string) =>
  command("help [command]", "Help about any command", [], {
    long: `Help provides help for any command in the application.
Simply type ${tool} help [path to command] for full details.`,
  });

export const versionOf = (tool: string) => command("version", `Prints the version of ${tool}`);

export const OPTIONS = command("options", "Show the global command-line flags");

export const OWN_COMPLETION = command("completion [bash|zsh|fish|powershell]", "Generate completion script", [], {
  flagsInUseLine: false,
  wordCount: 1,
  choices: Object.keys(COMPLETION_HELP),
  long: `To load completions:

Bash:

  $ source <(etcdctl completion bash)

  # To load completions for each session, execute once:
  # Linux:
  $ etcdctl completion bash > /etc/bash_completion.d/etcdctl
  # macOS:
  $ etcdctl completion bash > /usr/local/etc/bash_completion.d/etcdctl

Zsh:

  # If shell completion is not already enabled in your environment,
  # you will need to enable it.  You can execute the following once:

  $ echo "autoload -U compinit; compinit" >> ~/.zshrc

  # To load completions for each session, execute once:
  $ etcdctl completion zsh > "\${fpath[1]}/_etcdctl"

  # You will need to start a new shell for this setup to take effect.

fish:

  $ etcdctl completion fish | source

  # To load completions for each session, execute once:
  $ etcdctl completion fish > ~/.config/fish/completions/etcdctl.fish

PowerShell:

  PS> etcdctl completion powershell | Out-String | Invoke-Expression

  # To load completions for every new session, run:
  PS> etcdctl completion powershell > etcdctl.ps1
  # and source this file from your PowerShell profile.`,
});
