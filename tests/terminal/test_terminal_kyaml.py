"""KYAML looks as that of kubectl 1.37, and reads back as the same document."""

from orrery.machinery.encoding.documents import read_documents
from orrery.terminal.kubectl.output.kyaml import dump_kyaml


def test_lists_of_objects_share_their_lines_and_texts_keep_theirs() -> None:
    document = {"z": {}, "a.b/c": [{"args": ["x"]}, {"no": None}], "1": 'a\n  "b"\n'}
    text = dump_kyaml(document)
    assert text.splitlines() == [
        "---", "{", '  "1": "\\', "     a\\n\\", '    \\  \\"b\\"\\n\\', '    ",', "  a.b/c: [{", "    args: [",
        '      "x",', "    ],", "  }, {", '    "no": null,', "  }],", "  z: {},", "}",
    ]
    assert read_documents(text) == [document]
