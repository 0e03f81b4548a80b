"""The index of a folder's files agrees with the files, whichever method changes them."""

from hypothesis import given, settings
from hypothesis import strategies as st

from orrery.userland.files.container import ContainerFiles
from orrery.userland.files.folders import Folder
from orrery.userland.files.layout import FileRules
from orrery.userland.files.tree import FileTree

CHANGES = {
    "set": lambda files, path, text: files.__setitem__(path, text),
    "delete": lambda files, path, text: path in files and files.__delitem__(path),
    "pop": lambda files, path, text: files.pop(path, text),
    "popitem": lambda files, path, text: len(files) > 0 and files.popitem(),
    "setdefault": lambda files, path, text: files.setdefault(path, text),
    "update": lambda files, path, text: files.update({path: text}),
    "merge": lambda files, path, text: files.__ior__({path: text}),
    "clear": lambda files, path, text: files.clear(),
}
paths = st.sampled_from(["/a", "/a/b", "/a/b/c", "/a/c", "/ab", "/ab/c"])


@settings(derandomize=True, database=None, deadline=None, max_examples=100)
@given(st.lists(st.tuples(st.sampled_from(sorted(CHANGES)), paths, st.sampled_from([None, "", "text"])), max_size=20))
def test_the_index_follows_every_change(changes):
    tree, plain = FileTree({"/a/b": "first"}), {"/a/b": "first"}
    for name, path, text in changes:
        assert CHANGES[name](tree, path, text) == CHANGES[name](plain, path, text)
        assert tree == plain
        assert tree.stored_characters == sum(len(path) + len(text or "") for path, text in plain.items())
        for folder in ("", "/a", "/a/b", "/ab"):
            below = [each.removeprefix(f"{folder}/") for each in plain if each.startswith(f"{folder}/")]
            assert set(tree.names_in(folder)) == {each.partition("/")[0] for each in below}


def test_a_mounted_subfolder_lists_only_its_own_files():
    volume = Folder({"/a/mine": "", "/a/deep/file": "", "/ab/other": ""})
    files = ContainerFiles(mounts={"/mnt/data": volume}, rules=FileRules(parts={"/mnt/data": "/a"}))

    assert files.entries("/mnt/data") == ["deep", "mine"]
    assert files.entries("/mnt") == ["data"]
