"""What each tool reads outside a project that is one directory of its checkout."""

from pathlib import Path

import pytest

from sluiceway.commands.arguments import Arguments
from sluiceway.commands.project import ConfigProblems, Project, open_project
from sluiceway.commands.touched_stacks import find_touched_stacks


def chart(name: str, needs: str = "") -> str:
    listed = f"dependencies: [{{name: {needs.rpartition('/')[2]}, version: 1.0.0, repository: 'file://{needs}'}}]\n"
    return f"apiVersion: v2\nname: {name}\nversion: 1.0.0\n{listed if needs else ''}"


FILES = {
    ".git/HEAD": "",
    "deploy/sluiceway.yaml": """
stacks:
  - {path: infra, tool: opentofu}
  - {path: picked, tool: terraform}
  - {path: app, tool: kubectl, inputs: ["../config/**/*.env"]}
  - {path: web, tool: helm, options: {release: web, namespace: web, chart: .}}
  - {path: node, name: dev, tool: pulumi}
  - {path: plain, name: dev, tool: pulumi}
""",
    "deploy/infra/main.tf": """
module "db" { source = "../../modules/db" }
output "version" { value = file("${path.module}/../../VERSION") }
""",
    "deploy/picked/main.tf": 'variable "kind" {}\nmodule "any" { source = "../../kinds/${var.kind}" }\n',
    "kinds/a/main.tf": 'module "deep" { source = "../../vendor-modules/deep" }\n',
    "modules/db/main.tf": 'module "net" { source = "../net" }\nlocals { a = file("${path.module}/../../db/a.sql") }\n',
    "modules/net/main.tf": "",
    "modules/other/main.tf": "",
    "VERSION": "1\n",
    "deploy/app/all.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n",
    "deploy/web/Chart.yaml": chart("web", "../../charts/common"),
    "charts/common/Chart.yaml": chart("common", "../base"),
    "charts/base/Chart.yaml": chart("base"),
    "deploy/node/Pulumi.yaml": "name: node\nruntime: nodejs\n",
    "deploy/node/Pulumi.dev.yaml": "config: {}\n",
    "deploy/node/index.ts": 'import {a} from "../../lib/names";\nimport {b} from "../shared/tags";\n',
    "deploy/node/package.json": '{"dependencies": {"own": "file:../../packages/own"}}',
    "deploy/node/node_modules/x/index.js": 'require("../../../../services/api");',
    "deploy/shared/tags.ts": "",
    "lib/names.ts": 'import "./more"; import regions from "../data/regions.json";\n',
    "deploy/plain/Pulumi.yaml": "name: plain\nruntime: yaml\nvariables: {a: {fn::readFile: ../../site/index.html}}\n",
    "deploy/plain/Pulumi.dev.yaml": "config: {}\n",
}
LINKS = {"charts/base/files": "../../assets", "assets/logo.svg": "../art/logo.svg", "assets/circle": "circle/deeper"}


def project_in(top: Path, files: dict[str, str]) -> Project:
    for name, text in files.items():
        (top / name).parent.mkdir(parents=True, exist_ok=True)
        (top / name).write_text(text, encoding="utf-8")
    for name, target in LINKS.items():
        (top / name).parent.mkdir(parents=True, exist_ok=True)
        (top / name).symlink_to(target)
    return open_project(Arguments(root=top / "deploy", environ={}))


@pytest.mark.slow
def test_a_file_anywhere_in_the_checkout_touches_the_stacks_that_read_it(tmp_path: Path) -> None:
    project = project_in(tmp_path, FILES)
    readers = {
        "modules/db/main.tf": {"infra"},
        "modules/net/gone.tf": {"infra"},
        "modules": {"infra"},  # as a submodule
        "db/a.sql": {"infra"},
        "VERSION": {"infra"},
        "kinds/new/main.tf": {"picked"},
        "vendor-modules/deep/main.tf": {"picked"},
        "config/prod/app.env": {"app"},
        "charts/common/values.yaml": {"web"},
        "charts/base/templates/a.yaml": {"web"},
        "art/logo.svg": {"web"},
        "lib/more.ts": {"node:dev"},
        "data/regions.json": {"node:dev"},
        "packages/own/index.js": {"node:dev"},
        "site/index.html": {"plain:dev"},
        "modules/other/main.tf": set(),
        "config/README.md": set(),
        "services/api/main.py": set(),
    }

    assert {file: find_touched_stacks([project], "deploy", [file])[0] for file in readers} == readers


def test_file_that_a_program_only_mentions_still_affects_all_stacks(tmp_path: Path) -> None:
    assert (
        find_touched_stacks([project_in(tmp_path, FILES)], "deploy", ["deploy/shared/tags.ts"])[1] == "shared/tags.ts"
    )


def test_inputs_end_with_the_checkout(tmp_path: Path) -> None:
    config = FILES["deploy/sluiceway.yaml"].replace("../config", "../../config")
    with pytest.raises(ConfigProblems) as raised:
        project_in(tmp_path, {**FILES, "deploy/sluiceway.yaml": config})

    assert [problem.key for problem in raised.value.problems] == ["stacks[2].inputs[0]"]
