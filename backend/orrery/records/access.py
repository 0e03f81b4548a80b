"""Who uses the server: roles of a class, and what the presenter shows."""

from typing import Literal

from pydantic import Field

from orrery.records.base import DisplayText, Model


class JoinAddress(Model):
    """An address at which other devices may be able to open the page."""

    url: str
    interface: str              # such as "Wi-Fi"; "" if it is not known


class AccessView(Model):
    """GET /api/access: what this person may do. Without a class everybody is a presenter."""

    is_class: bool
    role: Literal["presenter", "participant", "viewer"]
    person: str                 # the `owner` of one's own branches
    name: str                   # from the class list, or the one given last
    refusal: DisplayText        # why this person cannot act in a branch of others; "": they can
    address: str                # where others can open the page; "": nowhere
    is_shared: bool             # the server was started for other devices, even if they cannot reach it
    addresses: tuple[JoinAddress, ...]  # all that the presenter can choose from, starting with `address`
    address_advice: DisplayText  # what is needed if there is no address
    check_refusal: DisplayText  # why this server cannot run checks; "": it can
    student_id: str             # in the class list; "" without a code
    needs_code: bool            # to vote and to do exercises
    has_listed_name: bool       # the name cannot be changed
    is_in_exam: bool            # the rules of an exam apply to this person now


class SecretRequest(Model):
    """POST /api/access/presenter: the secret of the private address that the server printed."""

    secret: str = Field(max_length=200)


class CodeRequest(Model):
    """POST /api/access/code: a student's personal code."""

    code: str = Field(max_length=200)


class JoinRequest(Model):
    """POST /api/access/branch?branch=: a branch of one's own from another; without `t_ns` from its present."""

    name: str = Field(min_length=1, max_length=40)
    t_ns: int | None = Field(default=None, ge=0)
    run: str = ""               # that of a prepared step, instead of a branch


class PresenterView(Model):
    """What the presenter looks at. POST /api/access/view sends it, and all pages get it over the websocket."""

    type: Literal["presenter"] = "presenter"
    branch: str = Field(max_length=60)
    route: str = Field(max_length=500)     # the part of the page's address after "#": its view and selection
    t_ns: int | None = Field(ge=0)         # an instant of the past; None: the present
    step: str = Field(default="", max_length=80)    # the prepared step that it shows instead of a branch: "KEY/STEP"
    story: str = Field(default="", max_length=40)   # the story that it is playing behind the present,
    story_step: int = Field(default=0, ge=0, le=100)    # and the index of the step on its screen
