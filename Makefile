# The targets that people type; CI runs `make test`, then `make more`. `make` alone lists them.
.DEFAULT_GOAL := help
.PHONY: help demo demo-down preview status image artifacts docs lint unit checks playbooks package molecule more long soak test clean

help: ## show this list
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "%-12s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

demo: ## a monitored cluster of seven containers on this machine, with traffic on it
	@tools/needs demo containers
	@tools/demo up

demo-down: ## remove the demo
	@tools/demo down

preview: ## a picture of every dashboard, drawn from the demo's Prometheus
	@"$$(tools/venv)/bin/python" -m tools.preview

status: ## show the containers of the demo and of the tests
	@tools/containers status

image: ## the Debian images of the containers
	@tools/engine
	@tools/image debian13 debian12

artifacts: ## stage Kafka and all the rest in the cache, from the official addresses or package registries
	@"$$(tools/venv)/bin/python" packaging/stage.py

docs: ## the manual as a site with search
	@"$$(tools/venv)/bin/python" -m tools.generate.site

lint: ## style and types
	@tools/test lint

unit: ## unit tests, without the tests of whole playbooks
	@tools/test unit

checks: ## ansible-lint, promtool's tests of the alerts, and the dashboards in Grafana's libraries
	@tools/test checks

playbooks: ## the tests that run whole playbooks, with recorded answers in place of hosts
	@tools/test playbooks

package: ## documentation, changelog, the built tarball, ansible-test sanity
	@tools/test package sanity

molecule: ## the main job on one real cluster; one scenario alone: tools/molecule test -s <scenario>
	@tools/test molecule

test: ## lint, types, unit tests, and the main job on one small real cluster
	@tools/test

more: ## the slower checks, the main tests on seven hosts, and the other scenarios that fit into 75 minutes
	@bash -ec 'tools/test checks package main; tools/test playbooks sanity more --spent $$SECONDS'

long: ## all that `make test` leaves out, also older versions of ansible-core; takes hours, and continues where it stopped
	@KRAFTOPS_MATRIX=full tools/test checks package main playbooks sanity long $(if $(MINUTES),--minutes $(MINUTES))

soak: ## random operations and accidents on a real cluster; SEED=7 STEPS=12 replays some
	@KRAFTOPS_SOAK_SEED=$(or $(SEED),$$(date +%s)) KRAFTOPS_SOAK_STEPS=$(or $(STEPS),40) PYTEST_ADDOPTS='-s -k soak' tools/molecule test -s accidents

clean: ## remove caches in the checkout and all containers of the tests; the cache outside stays
	@rm -rf .ansible .mypy_cache .pytest_cache .ruff_cache ./*.tar.gz
	@find . -name __pycache__ -prune -exec rm -rf {} +
	@for name in molecule $$(ls molecule/*/molecule.yml | cut -d/ -f2); do tools/containers down --name $$name; done
