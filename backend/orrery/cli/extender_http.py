"""Calls scheduler extenders over real HTTP, for `orrery explain`, which has no simulated network."""

import http.client
import json
import urllib.error
import urllib.request

from orrery.scheduler.extenders import ExtenderReply, ExtenderRequest

MAX_ANSWER = 16 << 20  # bytes


def ask(question: ExtenderRequest) -> ExtenderReply:
    """POSTs the question; returns the answer, or an error as Go's HTTP client words it."""
    body = json.dumps(question.body).encode()
    headers = {"Content-Type": "application/json", "Accept": "application/json"}
    request = urllib.request.Request(question.url, body, headers, method="POST")
    try:
        with urllib.request.urlopen(request, timeout=question.extender.timeout_ns / 1e9) as answer:
            return ExtenderReply(document=json.loads(answer.read(MAX_ANSWER)))
    except urllib.error.HTTPError as error:
        return ExtenderReply(error=f"failed {question.path} with extender at URL {question.url}, code {error.code}")
    except TimeoutError:
        return ExtenderReply(error=f'Post "{question.url}": {_LATE}')
    except urllib.error.URLError as error:
        reason = _LATE if isinstance(error.reason, TimeoutError) else getattr(error.reason, "strerror", None)
        return ExtenderReply(error=f'Post "{question.url}": {reason or error.reason}')
    except (OSError, http.client.HTTPException) as error:
        return ExtenderReply(error=f'Post "{question.url}": {error}')
    except ValueError:
        return ExtenderReply(error=f"its response from {question.url} is not JSON")


_LATE = "context deadline exceeded (Client.Timeout exceeded while awaiting headers)"
