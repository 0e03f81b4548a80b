# `make` alone lists the commands.

VENV := .venv
BIN  := $(VENV)/bin
PY   := $(BIN)/python
PIP  := $(PY) hatch_build.py pip
NPM  := $(PY) hatch_build.py npm
MINOR := $(shell cat .python-version)
IS_SUITABLE := -c 'import sys; sys.exit(not sys.version.startswith("$(MINOR)."))' 2>/dev/null
# `make PYTHON=...` chooses another Python for the environment. The system's own comes first: distributions build theirs
# to be fast, and a simulation is as fast as its Python.
PYTHON ?= $(shell for p in /usr/bin/python$(MINOR) python$(MINOR) python3; do $$p $(IS_SUITABLE) && { echo $$p; break; }; done)

PACKAGE  := pyproject.toml hatch_build.py $(wildcard backend/orrery/machinery/extract.py backend/orrery/translations/*.po)
FRONTEND := $(shell find frontend -name node_modules -prune -o -type f -print)
TRANSLATIONS := $(PY) tests/repository/translations.py
# mypy skips the branches for other systems.
WINDOWS_CODE = $(shell grep -l '"win32"' backend/orrery/system/*.py)
TESTS    ?= tests
# The tests of a file often share a cluster, so one worker runs them in order.
PYTEST   := $(BIN)/pytest --quiet -n auto --maxprocesses 8 --dist loadfile --no-loadscope-reorder

# Without its compiled modules at hand, every start of a server takes seconds longer.
export PYTHONDONTWRITEBYTECODE :=

.DEFAULT_GOAL := help
.PHONY: help run test test-integration test-weekly test-python test-frontend test-browser setup check check-python \
        check-frontend pythons kubectl clients fix translations types bench bench-release bench-browser bench-scheduler chaos fuzz \
        mutants mutants-random api-fuzz equivalence atlas frames film docs pictures dist lock wheels lowest browser clean

help: ## list these commands
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "  make %-16s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

run: $(VENV)/run.stamp ## install dependencies, start the server with the demo shop, and open it in a browser (ARGS="--port 8001")
	$(BIN)/orrery serve --open --demo $(ARGS)

test: setup ## run the unit tests and one end-to-end test of the main workflow (TESTS=tests/raft for one folder)
	$(PYTEST) -m "not integration" $(TESTS) $(ARGS)

test-integration: setup browser pythons kubectl ## run the tests that use browsers, real clients, the site or whole clusters
	$(PYTEST) -m "integration and not weekly" $(TESTS) $(ARGS)

# These are too uneven to be dealt out by file.
test-weekly: setup browser pythons kubectl ## run the tests that CI has no time for, which tests/weekly.toml names
	$(PYTEST) --dist worksteal -m weekly $(TESTS) $(ARGS)

setup: $(VENV)/dev.stamp frontend/node_modules/.package-lock.json ## set up for development

check: check-python check-frontend ## check formatting, lint, translations, layers and types in Python and TypeScript

check-python: $(VENV)/dev.stamp
	$(BIN)/ruff check .
	$(BIN)/ruff format --check --quiet .
	$(TRANSLATIONS) check
	$(BIN)/lint-imports --no-cache
	$(BIN)/mypy
	$(BIN)/mypy --platform win32 --cache-dir .mypy_cache/windows --follow-imports silent start.py $(WINDOWS_CODE)

check-frontend: $(VENV)/dev.stamp frontend/node_modules/.package-lock.json
	$(NPM) run check

pythons: $(VENV)/dev.stamp ## create an environment for every newer installed Python, so that tests can compare digests
	@$(PY) tests/support/pythons.py

kubectl: $(VENV)/dev.stamp
	@$(PY) tests/support/real_tools.py

test-python: pythons kubectl ## run the unit and integration tests that need no browser (TESTS=tests/raft for one folder)
	$(PYTEST) -m "not (weekly or vitest)" --ignore=tests/browser $(TESTS) $(ARGS)

clients: $(VENV)/dev.stamp ## test real kubectl 1.32 and 1.37, helm and Python clients against a cluster (FILES="2- 8-" for a subset)
	$(PY) tests/clients/commands.py $(FILES)
	$(BIN)/pytest -q -m clients tests/clients

test-frontend: $(VENV)/dev.stamp frontend/node_modules/.package-lock.json ## run the page's unit tests with vitest
	$(NPM) run test

test-browser: browser kubectl ## test the page in a real Chromium (ARGS=--screenshots saves screenshots in artifacts/)
	$(PYTEST) -m "not weekly" tests/browser $(ARGS)

fix: setup ## fix what ruff and Prettier can fix
	$(BIN)/ruff check --fix .
	$(BIN)/ruff format .
	$(NPM) run format

translations: $(VENV)/dev.stamp ## add the new sentences of the backend to the Korean catalogue, and remove the unused ones
	$(TRANSLATIONS) update

types: setup ## generate the TypeScript record types and the route table
	mkdir -p build
	$(PY) -m orrery.records.schema > build/records.schema.json
	$(NPM) run types
	$(PY) -m orrery.server.web.routes > frontend/src/generated/routes.ts

bench: setup ## run the side-by-side benchmarks
	$(BIN)/orrery bench
	$(NPM) run bench

bench-release: $(VENV)/dev.stamp ## compare the speed of the current code with the first release (ARGS="cluster api" for a subset)
	$(PY) tests/compat/release_speed.py $(ARGS)

bench-browser: $(VENV)/dev.stamp browser ## measure the page, lessons and a static site (ARGS="--soak 30" monitors memory for 30 minutes)
	$(BIN)/orrery bench browser $(ARGS)
	$(BIN)/orrery bench clicks $(ARGS)
	$(BIN)/orrery bench lessons $(ARGS)
	$(BIN)/orrery bench site $(ARGS)

bench-scheduler: $(VENV)/dev.stamp ## run kube-scheduler's own benchmark workloads (ARGS="--check" fails if they are slower than required)
	$(BIN)/orrery bench scheduler $(ARGS)

PROFILES ?= $(shell $(PY) -c 'from orrery.chaos.profiles import PROFILES; print(*PROFILES)')

chaos: $(VENV)/dev.stamp ## search for bugs with fresh seeds (MINUTES=5 for each of the PROFILES="raft recovery")
	status=0; for profile in $(PROFILES); do \
	    $(BIN)/orrery chaos --profile $$profile --first $$(date +%s) --minutes $(or $(MINUTES),5) $(ARGS) || status=1; \
	done; exit $$status

fuzz: $(VENV)/dev.stamp ## feed our own parsers with changed examples, on Linux (ARGS="--seconds 300 jq awk")
	$(PY) tests/parsers/fuzz.py $(ARGS)

mutants: $(VENV)/dev.stamp ## plant known bugs, and check that the test runs find each one
	$(BIN)/orrery chaos --mutants $(ARGS)

mutants-random: $(VENV)/dev.stamp ## count how many of 100 random bugs the tests find (ARGS="--group controllers --seed 7")
	$(PY) tests/mutation/measure.py $(ARGS)

api-fuzz: $(VENV)/dev.stamp ## send generated requests to every route in /openapi.json, with a new seed (ARGS="--seed 7 --only fault")
	PYTHONPATH=backend:tests/support $(PY) tests/web/generated_requests.py $(ARGS)

equivalence: $(VENV)/dev.stamp ## compare the scheduler's fast decisions with simple ones (CLUSTERS=10000)
	PYTHONPATH=backend $(PY) tests/scheduler/equivalence.py $(or $(CLUSTERS),10000)

atlas: $(VENV)/dev.stamp ## play every atlas entry and count how many pass (ARGS=--paced: at the page's pace, with durations)
	$(BIN)/orrery atlas $(ARGS)

frames: $(VENV)/dev.stamp browser ## save and measure the frame of every step of every scene (ARGS="etcd ipvs --blind")
	$(PY) tests/browser/scene_frames.py $(ARGS)

film: $(VENV)/dev.stamp browser ## film the steps of lessons and scenes, and save a strip of frames for each (ARGS="lecture --steps 8 10")
	$(PY) tests/browser/step_films.py $(ARGS)

docs: $(VENV)/dev.stamp ## generate the manual's references of scenes, configuration and HTTP, and copy the add-ons to examples/
	PYTHONPATH=tests/support $(PY) tests/repository/generated_pages.py

pictures: $(VENV)/dev.stamp browser ## generate the pictures for the README and the tour
	$(PY) tests/browser/manual_pictures.py

VERSION = $(shell $(PY) -c 'import orrery; print(orrery.__version__)')

dist: $(VENV)/dev.stamp ## build the wheel, the source package, the zipped site and the lecture as one file (ARGS="--browser PROGRAM" chooses the browser that it needs)
	$(TRANSLATIONS) check --complete
	rm -rf dist build/dist
	$(PY) -m hatchling build --directory dist
	$(BIN)/orrery site build/dist/orrery-site
	$(PY) -m zipfile --create dist/orrery-$(VERSION)-site.zip build/dist/orrery-site
	$(BIN)/orrery lesson export lecture dist/orrery-$(VERSION)-lecture.html $(ARGS)

lock: $(VENV)/dev.stamp ## update all locked dependencies, Python and npm
	for extra in "run" "dev --extra dev"; do set -- $$extra; name=$$1; shift; \
	    $(BIN)/uv pip compile --quiet --upgrade --universal --generate-hashes --no-annotate --no-emit-index-url \
	        --python-version $(MINOR) --custom-compile-command "make lock" "$$@" \
	        pyproject.toml --output-file requirements/$$name.txt || exit 1; done
	$(NPM) update --package-lock-only --ignore-scripts --no-audit --no-fund
	$(PY) tests/site/site_locks.py
	$(MAKE) --no-print-directory wheels

# yattag has no wheel at all, and needs no compiler.
wheels: $(VENV)/dev.stamp ## check that the locked packages have wheels for every platform listed in the manual
	for platform in x86_64-manylinux_2_28 aarch64-manylinux_2_28 x86_64-apple-darwin aarch64-apple-darwin; do \
	    echo $$platform; for lock in run dev; do \
	        $(BIN)/uv pip install --quiet --dry-run --target build/wheels --python $(PY) --python-platform $$platform \
	            --only-binary :all: --no-binary yattag --no-deps -r requirements/$$lock.txt || exit 1; done; done
	$(BIN)/uv pip install --quiet --dry-run --target build/wheels --python $(PY) --python-platform windows \
	    --only-binary :all: --no-deps -r requirements/run.txt

lowest: $(VENV)/dev.stamp ## start the server with the lowest versions that pyproject.toml allows
	$(BIN)/uv venv --quiet --clear --python $(PY) build/lowest
	$(BIN)/uv pip install --quiet --python build/lowest --resolution lowest-direct --only-binary :all: -r pyproject.toml
	PYTHONPATH=backend:tests/support build/lowest/bin/python tests/compat/lowest_versions.py $(PY)

browser: $(VENV)/dev.stamp ## download Chromium for the tests, unless it is installed
	@for b in chromium-headless-shell chromium chromium-browser google-chrome google-chrome-stable; do \
	    command -v $$b >/dev/null && exit 0; done; $(BIN)/playwright install chromium

clean: ## delete everything that was built or installed here
	rm -rf $(VENV) build dist artifacts static/build frontend/node_modules backend/orrery/machinery/data \
	    backend/orrery/translations/*.mo
	find . -name __pycache__ -type d -prune -exec rm -rf {} +

# ---- set-up ----------------------------------------------------------------------------------------------------------

GET_PYTHON = $(if $(filter Darwin,$(shell uname)),'brew install python@$(MINOR)',your package manager)

# An environment is replaced if its Python is gone or has another version.
NEW_VENV := $(if $(realpath $(PY)$(MINOR)),,new-venv)

.PHONY: new-venv
new-venv:
	@[ ! -d $(VENV)/Scripts ] || { echo "$(VENV) was made on Windows: give Windows and WSL a clone each, or delete that folder." >&2; exit 1; }
	@$(or $(PYTHON),false) $(IS_SUITABLE) || { echo "make needs Python $(MINOR), but did not find it: install it with $(GET_PYTHON), name it with 'make PYTHON=/path/to/python3', or use 'uv run start.py', which downloads it." >&2; exit 1; }
	@$(PYTHON) -c 'import ensurepip, venv' 2>/dev/null || { echo "This Python has no 'venv' module: on Debian or Ubuntu run 'sudo apt-get install python$(MINOR)-venv', then run make again." >&2; exit 1; }
	@$(PYTHON) -m venv $(if $(wildcard $(VENV)/pyvenv.cfg),--clear) $(VENV) && [ -e $(PY) ] || { echo "$(VENV) could not be created: delete that folder, make sure that this disk supports symlinks, and run make again." >&2; exit 1; }

# The lock files list every package, so pip resolves nothing (--no-deps). Debian's pip would otherwise refuse a locked
# package with extras as soon as a newer release of it exists.
# Running needs the locked dependencies; the package itself is built in an isolated environment, which brings Node.
$(VENV)/run.stamp: $(NEW_VENV) requirements/run.txt $(PACKAGE) $(FRONTEND)
	@[ -e $(VENV)/dev.stamp ] || $(PIP) install --quiet --disable-pip-version-check --no-deps --require-hashes -r requirements/run.txt
	@[ -e $(VENV)/dev.stamp ] || { echo "Installing Orrery; building the browser bundle takes about half a minute the first time."; $(PIP) install --quiet --disable-pip-version-check --no-deps --editable .; }
	@[ ! -e $(VENV)/dev.stamp ] || $(MAKE) --no-print-directory $(VENV)/dev.stamp
	@touch $@

# Developing has the build's requirements at hand (Node too), so that the build needs no environment of its own.
$(VENV)/dev.stamp: $(NEW_VENV) requirements/dev.txt $(PACKAGE) $(FRONTEND)
	@echo "Installing Orrery and its test dependencies; this takes about two minutes the first time."
	$(PIP) install --quiet --disable-pip-version-check --no-compile --no-deps --require-hashes -r requirements/dev.txt
	$(PIP) install --quiet --disable-pip-version-check --no-deps --no-build-isolation --editable .
	@touch $@

frontend/node_modules/.package-lock.json: frontend/package-lock.json | $(VENV)/dev.stamp
	$(NPM) ci --include=dev --ignore-scripts --no-audit --no-fund
	@touch $@
