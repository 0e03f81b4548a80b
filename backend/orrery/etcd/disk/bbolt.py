"""bbolt's file format: etcd's database, and snapshots of it.

A file consists of pages of one size. The meta pages 0 and 1, each with a checksum, say where the newest tree begins:
the valid one with the higher transaction number counts. The tree's leaves hold buckets by name; a bucket is a tree of
its own or, if it is small, a single leaf inside its parent (an inline bucket). A page that does not fit continues on
the pages after it (`overflow`). Numbers are little-endian.

    page    id u64, flags u16, count u16, overflow u32, then `count` elements, then what they point at
    branch  element: position u32 (from the element on), key size u32, child's page u64
    leaf    element: flags u32 (1: a bucket), position u32, key size u32, value size u32
    meta    magic, version, page size, flags u32; root's page, root's sequence, freelist's page, high-water mark,
            transaction u64; FNV-1a of all that, u64
    bucket  root's page u64 (0: inline, a leaf page follows), sequence u64

`write` gives the same bytes for the same buckets. `read` checks everything and raises `Damaged` with bbolt's own
messages where it has any (etcd-io/bbolt: tx_check.go, errors.go); each page is visited once.

Pure: bytes in, bytes out.
"""

from __future__ import annotations

import struct
from collections.abc import Mapping
from dataclasses import dataclass, field

PAGE_BYTES = 4096
MAGIC, VERSION = 0xED0CDAED, 2
BRANCH, LEAF, META, FREELIST = 0x01, 0x02, 0x04, 0x10
BUCKET = 0x01
NO_FREELIST = (1 << 64) - 1  # as etcd writes it: free pages are found by a scan
MAX_PROBLEMS = 100
MAX_DEPTH = 64
MIN_KEYS = 2  # on a page, if the tree has that many
SMALLEST_PAGE_BYTES, LARGEST_PAGE_BYTES = 1 << 10, 1 << 25

_PAGE = struct.Struct("<QHHI")
_BRANCH = struct.Struct("<IIQ")
_LEAF = struct.Struct("<IIII")
_META = struct.Struct("<IIIIQQQQQ")
_SUM = struct.Struct("<Q")
_BUCKET = struct.Struct("<QQ")


class Damaged(Exception):
    """The database is damaged. `problems` lists what is wrong, up to a limit."""

    def __init__(self, *problems: str) -> None:
        super().__init__("\n".join(problems))
        self.problems = problems


@dataclass(slots=True)
class Bucket:
    """Sorted keys, each with a value or a bucket."""

    items: dict[bytes, bytes | Bucket] = field(default_factory=dict)
    sequence: int = 0


@dataclass(slots=True)
class Database:
    """The contents of a file. `size_bytes` is the size of its pages, `transaction` the number of the last
    transaction."""

    root: Bucket
    page_bytes: int
    transaction: int
    size_bytes: int


def checksum(data: bytes) -> int:
    """64-bit FNV-1a."""
    value = 0xCBF29CE484222325
    for byte in data:
        value = (value ^ byte) * 0x100000001B3 & 0xFFFFFFFFFFFFFFFF
    return value


# ------------------------------------------------------------------------------------------------------ writing


def write(root: Mapping[bytes, bytes | Bucket], *, transaction: int = 1, page_bytes: int = PAGE_BYTES) -> bytes:
    """A file with these buckets, as a copy after that transaction would have them."""
    writer = _DatabaseWriter(page_bytes)
    root_page = writer.tree(root)
    high_water = writer.next
    metas = (_meta(number, page_bytes, root_page, high_water, transaction - number) for number in (0, 1))
    return b"".join([*metas, *writer.pages])


def _meta(page: int, page_bytes: int, root: int, high_water: int, transaction: int) -> bytes:
    fields = _META.pack(MAGIC, VERSION, page_bytes, 0, root, 0, NO_FREELIST, high_water, transaction)
    return (_PAGE.pack(page, META, 0, 0) + fields + _SUM.pack(checksum(fields))).ljust(page_bytes, b"\0")


class _DatabaseWriter:
    """Collects pages in the order of their numbers, from 2 on."""

    def __init__(self, page_bytes: int) -> None:
        self.page_bytes = page_bytes
        self.pages: list[bytes] = []
        self.next = 2

    def tree(self, items: Mapping[bytes, bytes | Bucket]) -> int:
        """Write a bucket's items, leaves first; returns the number of its root page."""
        level = self._level(LEAF, [self._leaf_item(key, items[key]) for key in sorted(items)])
        while len(level) > 1:
            level = self._level(BRANCH, [(page, key, b"") for key, page in level])
        return level[0][1]

    def _leaf_item(self, key: bytes, value: bytes | Bucket) -> tuple[int, bytes, bytes]:
        if not key:
            raise ValueError("bbolt takes no empty key")
        if not isinstance(value, Bucket):
            return 0, key, value
        items = value.items
        plain = [(0, name, items[name]) for name in sorted(items) if isinstance(items[name], bytes)]
        if len(plain) == len(items):
            page = _page(0, LEAF, plain, 0)  # type: ignore[arg-type]  # they are all bytes
            if len(page) <= self.page_bytes // 4:
                return BUCKET, key, _BUCKET.pack(0, value.sequence) + page
        return BUCKET, key, _BUCKET.pack(self.tree(items), value.sequence)

    def _level(self, flags: int, items: list[tuple[int, bytes, bytes]]) -> list[tuple[bytes, int]]:
        """Write one level of a tree; returns the first key and the number of each page."""
        written: list[tuple[bytes, int]] = []
        group: list[tuple[int, bytes, bytes]] = []
        size = _PAGE.size
        for place, item in enumerate(items):
            needed = _LEAF.size + len(item[1]) + len(item[2])
            full = size + needed > self.page_bytes or len(group) == 0xFFFF - 1
            if full and len(group) >= MIN_KEYS and len(items) - place >= MIN_KEYS:
                written.append(self._write(flags, group))
                group, size = [], _PAGE.size
            group.append(item)
            size += needed
        written.append(self._write(flags, group))
        return written

    def _write(self, flags: int, items: list[tuple[int, bytes, bytes]]) -> tuple[bytes, int]:
        number = self.next
        page = _page(number, flags, items, self.page_bytes)
        self.pages.append(page)
        self.next += len(page) // self.page_bytes
        return items[0][1] if items else b"", number


def _page(number: int, flags: int, items: list[tuple[int, bytes, bytes]], page_bytes: int) -> bytes:
    """One page, padded to whole pages if `size` is given. Items of a leaf are (flags, key, value), of a branch (child,
    key, nothing)."""
    heads: list[bytes] = []
    bodies: list[bytes] = []
    position = _LEAF.size * len(items)
    for first, key, value in items:
        if flags == LEAF:
            heads.append(_LEAF.pack(first, position, len(key), len(value)))
        else:
            heads.append(_BRANCH.pack(position, len(key), first))
        bodies += (key, value)
        position += len(key) + len(value) - _LEAF.size
    size = _PAGE.size + sum(map(len, heads)) + sum(map(len, bodies))
    overflow = max(0, -(-size // page_bytes) - 1) if page_bytes else 0
    page = b"".join([_PAGE.pack(number, flags, len(items), overflow), *heads, *bodies])
    return page.ljust((overflow + 1) * page_bytes, b"\0")


# ------------------------------------------------------------------------------------------------------ reading


def read(data: bytes) -> Database:
    """Read a whole file. Raises Damaged."""
    meta = _newest_meta(data)
    reader = _DatabaseReader(data, meta)
    root = Bucket(sequence=meta.sequence)
    reader.bucket(meta.root, root)
    reader.rest()
    if reader.problems:
        raise Damaged(*reader.problems)
    return Database(root, meta.page_bytes, meta.transaction, meta.high_water * meta.page_bytes)


@dataclass(frozen=True, slots=True)
class _Meta:
    page_bytes: int
    root: int
    sequence: int
    freelist: int
    high_water: int
    transaction: int


def _newest_meta(data: bytes) -> _Meta:
    """The valid meta page with the higher transaction. The second one may begin at any possible page size."""
    first, why = _meta_at(data, 0)
    places = [first.page_bytes] if first is not None else [1 << bits for bits in range(10, 26)]
    found = [] if first is None else [first]
    for place in places:
        second, _ = _meta_at(data, place)
        if second is not None and second.page_bytes == place:
            found.append(second)
            break
    if not found:
        raise Damaged(why)
    newest = max(found, key=lambda meta: meta.transaction)
    if newest.high_water * newest.page_bytes > len(data):
        size = newest.high_water * newest.page_bytes
        raise Damaged(f"file is truncated: {size} bytes wanted, {len(data)} found")
    return newest


def _meta_at(data: bytes, place: int) -> tuple[_Meta | None, str]:
    """The meta page at an offset, or why there is no valid one."""
    begin = place + _PAGE.size
    if len(data) < begin + _META.size + _SUM.size:
        return None, "invalid database"
    magic, version, page_bytes, _, root, sequence, freelist, high_water, transaction = _META.unpack_from(data, begin)
    (sum_,) = _SUM.unpack_from(data, begin + _META.size)
    if magic != MAGIC:
        return None, "invalid database"
    if version != VERSION:
        return None, "version mismatch"
    if sum_ != checksum(data[begin : begin + _META.size]):
        return None, "checksum error"
    if page_bytes & (page_bytes - 1) or not SMALLEST_PAGE_BYTES <= page_bytes <= LARGEST_PAGE_BYTES:
        return None, "invalid database"
    if high_water < 3 or not 2 <= root < high_water:
        return None, "invalid database"
    return _Meta(page_bytes, root, sequence, freelist, high_water, transaction), ""


class _DatabaseReader:
    """Visits all reachable pages and collects problems."""

    def __init__(self, data: bytes, meta: _Meta) -> None:
        self._data = data
        self._meta = meta
        self.problems: list[str] = []
        self._reached: dict[int, bool] = {0: True, 1: True}
        self._free: dict[int, bool] = {}
        if meta.freelist != NO_FREELIST:
            self._read_freelist(meta.freelist)

    def _problem(self, text: str) -> None:
        self.problems.append(text)
        if len(self.problems) >= MAX_PROBLEMS:
            raise Damaged(*self.problems)

    def _read_freelist(self, number: int) -> None:
        extent = self._extent(number, FREELIST)
        if extent is None:
            return
        begin, end, count = extent
        first = begin + _PAGE.size
        if count == 0xFFFF:  # the count does not fit, and stands in the first element
            if first + 8 > end:
                return self._problem(f"page {number}: freelist does not fit")
            (count,) = _SUM.unpack_from(self._data, first)
            first += 8
        if first + count * 8 > end:
            return self._problem(f"page {number}: freelist does not fit")
        for (free,) in struct.iter_unpack("<Q", self._data[first : first + count * 8]):
            if free in self._free:
                self._problem(f"page {free}: already freed")
            elif not 2 <= free < self._meta.high_water:
                self._problem(f"page {free}: out of bounds: {self._meta.high_water}")
            self._free[free] = True

    def rest(self) -> None:
        """If the file has a freelist, every page must be reachable or free."""
        if self._meta.freelist == NO_FREELIST:
            return
        for number in range(self._meta.high_water):
            if number not in self._reached and number not in self._free:
                self._problem(f"page {number}: unreachable unfreed")

    def _extent(self, number: int, flags: int) -> tuple[int, int, int] | None:
        """Where a page begins and ends, and its count. None if it cannot be used; the problem is recorded."""
        meta = self._meta
        if not 2 <= number < meta.high_water:
            self._problem(f"page {number}: out of bounds: {meta.high_water}")
            return None
        begin = number * meta.page_bytes
        id, found, count, overflow = _PAGE.unpack_from(self._data, begin)
        if id != number:
            self._problem(f"page {number}: page has id {id}")
            return None
        if number + overflow >= meta.high_water:
            self._problem(f"page {number}: out of bounds: {meta.high_water}")
            return None
        if not found & flags or found & ~flags or found == BRANCH | LEAF:
            self._problem(f"page {number}: invalid type: {_type_name(found)}")
            return None
        for each in range(number, number + overflow + 1):
            if each in self._reached:
                self._problem(f"page {each}: multiple references")
                return None
            if each in self._free:
                self._problem(f"page {each}: reachable freed")
            self._reached[each] = True
        return begin, begin + (overflow + 1) * meta.page_bytes, count

    def bucket(self, root: int, into: Bucket, depth: int = 0) -> None:
        """Read a bucket's tree, leaves from left to right."""
        pages: list[tuple[int, int, bytes, bytes | None]] = [(root, depth, b"", None)]
        last = b""
        while pages:
            number, depth, low, high = pages.pop()
            extent = self._extent(number, BRANCH | LEAF)
            if extent is None:
                continue
            if depth > MAX_DEPTH:
                raise Damaged(*self.problems, f"page {number}: the tree is too deep")
            begin, end, count = extent
            _, flags, _, _ = _PAGE.unpack_from(self._data, begin)
            if flags == LEAF:
                last = self._leaf(number, self._data, (begin, end, count), into, (last, low, high), depth)
                continue
            children = self._branch(number, begin, end, count)
            for place in range(len(children) - 1, -1, -1):
                key, child = children[place]
                bound = children[place + 1][0] if place + 1 < len(children) else high
                pages.append((child, depth + 1, key, bound))

    def _branch(self, number: int, begin: int, end: int, count: int) -> list[tuple[bytes, int]]:
        first = begin + _PAGE.size
        children: list[tuple[bytes, int]] = []
        left = end - first - count * _BRANCH.size
        if not count or left < 0:
            self._problem(f"page {number}: {count} elements do not fit")
            return []
        for place in range(count):
            at = first + place * _BRANCH.size
            position, key_size, child = _BRANCH.unpack_from(self._data, at)
            left -= key_size
            if left < 0 or at + position + key_size > end:
                self._problem(f"page {number}: element {place} is out of bounds")
                return []
            key = self._data[at + position : at + position + key_size]
            if children and key <= children[-1][0]:
                self._problem(f"page {number}: keys are not in order")
                return []
            children.append((key, child))
        return children

    def _leaf(
        self, number: int, data: bytes, extent: tuple[int, int, int], into: Bucket,
        bounds: tuple[bytes, bytes, bytes | None], depth: int,
    ) -> bytes:
        """Read a leaf's items; returns its last key. `bounds`: the previous key, the least, and the first that is too
        great."""
        begin, end, count = extent
        last, low, high = bounds
        first = begin + _PAGE.size
        left = end - first - count * _LEAF.size
        if left < 0:
            self._problem(f"page {number}: {count} elements do not fit")
            return last
        for place in range(count):
            at = first + place * _LEAF.size
            flags, position, key_size, value_size = _LEAF.unpack_from(data, at)
            left -= key_size + value_size
            middle = at + position + key_size
            if left < 0 or middle + value_size > end or flags & ~BUCKET:
                self._problem(f"page {number}: element {place} is out of bounds")
                return last
            key, value = data[at + position : middle], data[middle : middle + value_size]
            if not key or key <= last or key < low or (high is not None and key >= high):
                self._problem(f"page {number}: keys are not in order")
                return last
            last = key
            into.items[key] = self._child(number, value, depth) if flags else value
        return last

    def _child(self, number: int, value: bytes, depth: int) -> Bucket:
        """Read a bucket from its entry in the parent's leaf."""
        bucket = Bucket()
        # number 0: an inline page cannot hold a bucket
        if number == 0 or len(value) < _BUCKET.size or depth >= MAX_DEPTH:
            self._problem(f"page {number}: a bucket is malformed")
            return bucket
        root, bucket.sequence = _BUCKET.unpack_from(value, 0)
        if root:
            self.bucket(root, bucket, depth + 1)
            return bucket
        if len(value) < _BUCKET.size + _PAGE.size:
            self._problem(f"page {number}: an inline bucket is malformed")
            return bucket
        id, flags, count, overflow = _PAGE.unpack_from(value, _BUCKET.size)
        if id or flags != LEAF or overflow:
            self._problem(f"page {number}: an inline bucket is malformed")
            return bucket
        self._leaf(0, value, (_BUCKET.size, len(value), count), bucket, (b"", b"", None), depth)
        return bucket


def _type_name(flags: int) -> str:
    for bit, name in ((BRANCH, "branch"), (LEAF, "leaf"), (META, "meta"), (FREELIST, "freelist")):
        if flags & bit:
            return name
    return f"unknown<{flags:02x}>"
