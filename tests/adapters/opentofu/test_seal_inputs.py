"""Which files and values an approval covers, and what the row says of the others. The plan is that of ``update/``."""

import pytest

from tests.adapters.opentofu.test_runs import tofu  # noqa: F401 - a fixture

# ruff: noqa: F811


def write(tofu, files):
    for name, text in files.items():
        file = tofu.world.root / "net" / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)


def unknown_argument(expression):
    return f'resource "terraform_data" "a" {{\noutput = {expression}\n}}\nlocals {{ env = "prod" }}\n'


def gaps(row):
    return " ".join(note for note in row.notes if "can't cover" in note)


@pytest.mark.parametrize(
    "expression",
    [
        'file(format("%s/../cfg/%s.yaml", path.module, local.env))',
        'file(format("../cfg/%[2]s.%[1]s", "yaml", local.env))',
        '[for path in fileset("${path.module}/../cfg", "*.yaml") : file("${path.module}/../cfg/${path}")]',
        'templatefile("plain.tftpl", {})',
    ],
)
def test_a_file_outside_the_module_counts_if_its_path_can_be_worked_out(tofu, expression):
    def row(role):
        template = '${file("../cfg/prod.yaml")}'
        write(tofu, {"main.tf": unknown_argument(expression), "../cfg/prod.yaml": role, "plain.tftpl": template})
        return tofu.preview()

    assert row("reader").hash != row("admin").hash
    assert not gaps(row("reader"))


@pytest.mark.parametrize(
    "expression",
    [
        'file(join("/", ["..", "cfg", "prod.yaml"]))',
        'file("${dirname(abspath(path.root))}/cfg/prod.yaml")',
        'file("./${lower("X")}/../../cfg/prod.yaml")',
        'file("../../${lower("X")}")',
        'templatefile("computed.tftpl", { env = local.env })',
    ],
)
def test_the_row_names_code_that_may_read_a_file_anywhere(tofu, expression):
    write(tofu, {"main.tf": unknown_argument(expression), "computed.tftpl": '${file("../cfg/${env}.yaml")}'})

    assert "files that are read by a computed path (terraform_data.a)" in gaps(tofu.preview())


def test_a_computed_path_is_no_gap_if_the_plan_states_the_result(tofu):
    write(tofu, {"main.tf": 'resource "terraform_data" "a" { input = file(join("/", ["..", "x"])) }'})

    assert not gaps(tofu.preview())
