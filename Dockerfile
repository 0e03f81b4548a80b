# The build stage has the whole source; only the finished environment goes on.
FROM python:3.14-slim AS build
WORKDIR /src
ENV PIP_NO_CACHE_DIR=1 PIP_DISABLE_PIP_VERSION_CHECK=1
RUN python -m venv /opt/orrery
COPY requirements/run.txt requirements/site.txt requirements/
# site.txt is Node, for `orrery site` and `--in-browser`. They also use the environment's pip.
RUN /opt/orrery/bin/pip install --no-deps --require-hashes -r requirements/run.txt -r requirements/site.txt
COPY pyproject.toml hatch_build.py README.md ARCHITECTURE.md CHANGELOG.md CONTRIBUTING.md LICENSE ./
COPY docs docs
COPY examples examples
COPY frontend frontend
COPY static static
COPY backend backend
RUN /opt/orrery/bin/pip install --no-deps .

FROM python:3.14-slim
RUN useradd --system --uid 10001 --create-home --home-dir /var/lib/orrery orrery
COPY --from=build /opt/orrery /opt/orrery
ENV PATH=/opt/orrery/bin:$PATH PYTHONUNBUFFERED=1
USER 10001
WORKDIR /var/lib/orrery
# Runs, the keys of kubeconfigs and the cache of Pyodide: with a named volume they survive a new container.
VOLUME /var/lib/orrery
EXPOSE 8000 6443
# The first start with --in-browser downloads Pyodide and compiles for it.
HEALTHCHECK --interval=10s --timeout=3s --start-period=180s CMD \
    ["python", "-P", "-c", "from urllib.request import urlopen; urlopen('http://127.0.0.1:8000/healthz', timeout=2)"]
ENTRYPOINT ["orrery"]
# Published ports are usually open to the network: others can only watch, and the log shows your private address.
CMD ["serve", "--class", "--demo"]
