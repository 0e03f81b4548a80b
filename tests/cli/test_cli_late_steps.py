"""`orrery run` says which steps of a script it does not reach."""

from pathlib import Path

from click.testing import CliRunner

from orrery.cli.commands import run


def test_steps_after_the_end_are_a_warning_with_the_remedy(tmp_path: Path) -> None:
    script, config = tmp_path / "steps.yaml", tmp_path / "small.yaml"
    config.write_text("apiVersion: orrery.dev/v1\nkind: Cluster\ncontrolPlanes: 1\nworkers: 1\n")
    script.write_text("".join(f"- {{at: {at}, fault: heal-all}}\n" for at in ("1s", "30s", "2m")))
    done = CliRunner().invoke(run.command, ["--config", str(config), "--script", str(script), "--for", "1s"])
    assert done.exit_code == 0 and '"digest"' in done.stdout
    assert "before 2 of the 3 steps in --script (the first is at 30 s)" in done.stderr
    assert "make --for longer than 120s" in done.stderr
