---
# The one place that says where each artifact comes from. packaging/README.md says how to add a version.
# An entry with the name of a component's role is that role's program; the variable <role>_version selects its version.
#
#   address + file   the official address; a mirror serves the same file name under its own base address
#   faster           beginnings of addresses, each with that of a server that is asked first
#   digests          per architecture (any, amd64, arm64), as "sha256:…" or "sha512:…"; without one nothing is installed
#   published        where the publisher says the digest of the official file; read, from there only, where `digests` has none
#   kind             tar, wheel (a zip) or file (installed as `install_as`)
#   strip            leading folders that are dropped while unpacking
#   key_files        must be there after unpacking
#   verify           patterns of the files whose content is checked at every run (default: key_files)
#   recipe           how `make artifacts` assembles the same layout from package registries, by names and coordinates only
#   packages         Debian packages that the installed program needs, per release
#
# {version}, {arch} (amd64, arm64) and {machine} (x86_64, aarch64) are filled in. A version may replace any field.
components:

  kafka:
    # The archive keeps every version for ever, but slows down and bans heavy users; the download network drops old versions.
    address: https://archive.apache.org/dist/kafka/{version}/
    faster: {"https://archive.apache.org/dist/": "https://dlcdn.apache.org/"}
    file: kafka_2.13-{version}.tgz
    kind: tar
    strip: 1
    key_files: ["libs/kafka_2.13-{version}.jar", "libs/kafka-clients-{version}.jar", "libs/kafka-tools-{version}.jar"]
    verify: ["libs/*.jar"]
    recipe:
      type: maven
      folder: kafka_2.13-{version}/libs
      coordinates: ["org.apache.kafka:kafka_2.13:{version}", "org.apache.kafka:kafka-tools:{version}", "org.apache.kafka:connect-mirror:{version}"]
    # Apache's own server says the digest of each release here, in its own form; packaging/README.md says when that is read.
    published: https://archive.apache.org/dist/kafka/{version}/kafka_2.13-{version}.tgz.sha512
    versions:
      # What kafka_version accepts (plugins/module_utils/_base/versions.py): the last patch of each line, and the one before it where
      # only that one's digest could be had. Beside each digest the public table that has it.
      # The logging jars belong to the release but not to its Maven artifacts; without them Kafka logs nothing. Their version:
      # gradle/dependencies.gradle of the release.
      "4.4.0":
        digests: {}  # in no public table yet
        recipe:  # The registry lacks connect-mirror in this version.
          coordinates: ["org.apache.kafka:kafka_2.13:{version}", "org.apache.kafka:kafka-tools:{version}"]
          extra_coordinates: &log4j2_25_5 ["org.apache.logging.log4j:log4j-slf4j-impl:2.25.5", "org.apache.logging.log4j:log4j-1.2-api:2.25.5"]
      "4.3.2":  # three unrelated public projects that pin it
        digests:
          any: sha512:c2063485f90312bba795052df3e49b8eea337adf97f1111b946c60771c7a2f088055d2ccc7221d72fe30bd6a3f7a58348f14e14240eaddfe60446ea1c033618b
        recipe: {extra_coordinates: *log4j2_25_5}
      "4.3.1":  # strimzi-kafka-operator, kafka-versions.yaml; Scoop, bucket/kafka.json; as SHA-256: Homebrew, nixpkgs
        digests:
          any: sha512:c7d7b2318cb51aa0c61d3246a51c349210073c5c9b754947ef965a439f2f939e8600f204e134a75ac31faf3829c9370960ef7c6a9886c8a1dbf0339a21f4c54c
        recipe:
          extra_coordinates: ["org.apache.logging.log4j:log4j-slf4j-impl:2.25.4", "org.apache.logging.log4j:log4j-1.2-api:2.25.4"]
      "4.2.2":
        digests: {}  # in no public table yet
        recipe: {extra_coordinates: *log4j2_25_5}
      "4.2.1":  # strimzi-kafka-operator, kafka-versions.yaml; as SHA-256: nixpkgs
        digests:
          any: sha512:f643e31266268e920aa98ead9a061026c98dac2886932ad468565ba59bcb7fb4f98a4c4f62727367e1bd87515f3b016e6f6ccccad8b12bdef8b091b0fb577170
        recipe:
          extra_coordinates: ["org.apache.logging.log4j:log4j-slf4j-impl:2.25.4", "org.apache.logging.log4j:log4j-1.2-api:2.25.4"]
      "4.1.2":  # strimzi-kafka-operator, kafka-versions.yaml
        digests:
          any: sha512:78ac6e488b1071122f9608dfdb363f6fe50e1dbbc492347002c0398dfbf77e0d8caa5bf794c5937379721004dfe92025937d238b0faf4eb715529417fd43b491
        recipe: &log4j2_25_3
          extra_coordinates: ["org.apache.logging.log4j:log4j-slf4j-impl:2.25.3", "org.apache.logging.log4j:log4j-1.2-api:2.25.3"]
      "4.0.2":
        digests: {}  # in no public table yet
        recipe: *log4j2_25_3
      "4.0.1":  # strimzi-kafka-operator, kafka-versions.yaml; as SHA-256: nixpkgs, Spack
        digests:
          any: sha512:23b241098672d828ca86a6dd1dd99102fcdb9de8680ecf213b47251a7ae7a342343cf41adf6fee9f920d171ae13f94c39475165f5a246e1a46609a7d9d5a6811
        recipe:
          extra_coordinates: ["org.apache.logging.log4j:log4j-slf4j-impl:2.24.3", "org.apache.logging.log4j:log4j-1.2-api:2.24.3"]
      "3.9.2":  # two public projects that quote archive.apache.org/dist/kafka/3.9.2/kafka_2.13-3.9.2.tgz.sha512
        digests:
          any: sha512:01186a5086b5ae753811ee71808a797baec1303d4e0d4b1c0acf42c489654a7b8988136f8469d0b66f0be439f8e3e9b816171ea0b0d7a36462b07aa2d3ef0023
        recipe:
          extra_coordinates: ["org.slf4j:slf4j-reload4j:1.7.36", "ch.qos.reload4j:reload4j:1.2.25"]

  jmx_exporter:
    address: https://github.com/prometheus/jmx_exporter/releases/download/{version}/
    file: jmx_prometheus_javaagent-{version}.jar
    kind: file
    install_as: jmx_prometheus_javaagent.jar
    key_files: [jmx_prometheus_javaagent.jar]
    recipe: null  # the Java agent is in the registry up to 1.0.1 only
    versions:
      "1.6.0": {digests: {any: "sha256:a95983fd96e865d2bcdf911cc500e7c82808c27ab9fd226bf96732b6c3d8c46e"}}
      "1.5.0": {digests: {any: "sha256:0315f3f657876302c6205a98d4036ec775dca529c5d0419ca60ee669c688239f"}}
      "1.1.0": {digests: {any: "sha256:2d158db7a4cd2999f40ca30a2532bc8456ca3ecf37498cbe60a02a588bf3c9f1"}}
      "1.0.1":
        address: null  # was never at the address above
        digests: {any: "sha256:7d61f737fd661610ccc14aea79764faa1ea94a340cbc8f0029b3d2edea3d80c1"}
        recipe:
          type: maven
          coordinates: ["io.prometheus.jmx:jmx_prometheus_javaagent:{version}"]

  node_exporter:
    address: https://github.com/prometheus/node_exporter/releases/download/v{version}/
    file: node_exporter-{version}.linux-{arch}.tar.gz
    kind: tar
    strip: 1
    key_files: [node_exporter]
    recipe:
      type: go
      folder: node_exporter-{version}.linux-{arch}
      module: github.com/prometheus/node_exporter
      module_version: v{version}
      programs: {node_exporter: "."}
      ldflags: -s -w -X github.com/prometheus/common/version.Version={version}
    versions:
      "1.12.1":
        digests:
          amd64: sha256:b51d8a76aa2a9156a55d501aca6276fae09e262259a5e4e831d2c2222f084e63
          arm64: sha256:ad35b605f9954b9f1ffddf5ba054bdc5a98d790b9eae5291e1eeb83f1ecbd0e7
      "1.11.1": {digests: {amd64: "sha256:9f5ea48e5bc7b656f8a91a32e7d7deb89f70f73dabd0d974418aca15f37d6810"}}
      "1.9.1": {digests: {amd64: "sha256:becb950ee80daa8ae7331d77966d94a611af79ad0d3307380907e0ec08f5b4e8"}}

  kafka_exporter:
    address: https://github.com/danielqsj/kafka_exporter/releases/download/v{version}/
    file: kafka_exporter-{version}.linux-{arch}.tar.gz
    kind: tar
    strip: 1
    key_files: [kafka_exporter]
    recipe: null
    no_recipe: it is in no package registry; vars.yml chooses the built-in lag exporter instead
    versions:
      "1.9.0":
        digests:
          amd64: sha256:c722518ad71c53b3988ea26ae2bd387bb596ce7a98fc639d08bf639a537699a1
          arm64: sha256:b6991fcb50d2dc87fde02e003dc8c1b742022ab3becf30e4bb9979b22c1d37d8

  klag_exporter:
    address: https://github.com/softwaremill/klag-exporter/releases/download/v{version}/
    file: klag-exporter-linux-{machine}.tar.gz
    kind: tar
    strip: 0
    key_files: [klag-exporter]
    recipe:
      type: cargo
      folder: ""
      crate: klag-exporter
      programs: [klag-exporter]
      build_packages: [libssl-dev, libsasl2-dev, libcurl4-openssl-dev, zlib1g-dev, pkg-config, cmake, g++]
    versions:
      # Upstream publishes no digests for its own binaries: a user who wants them gives the digest himself.
      "0.1.29": {digests: {}}

  prometheus:
    address: https://github.com/prometheus/prometheus/releases/download/v{version}/
    file: prometheus-{version}.linux-{arch}.tar.gz
    kind: tar
    strip: 1
    key_files: [prometheus, promtool]
    recipe:
      type: go
      folder: prometheus-{version}.linux-{arch}
      module: github.com/prometheus/prometheus
      programs: {prometheus: ./cmd/prometheus, promtool: ./cmd/promtool}
      # A dependency of one service discovery cannot be had; static, file and http discovery stay.
      tags: remove_all_sd
      # promtool names the discovery in Kubernetes, which this build has not; with it would come a fifth of all packages.
      removed: [discovery/kubernetes]
      stubs:
        discovery/kubernetes/kubernetes.go: |
          // Package kubernetes is named by promtool; this build has no discovery in Kubernetes.
          package kubernetes

          import (
          	"github.com/prometheus/common/config"

          	"github.com/prometheus/prometheus/discovery"
          )

          // SDConfig is what promtool looks at.
          type SDConfig struct {
          	discovery.Config
          	HTTPClientConfig config.HTTPClientConfig
          }
      ldflags: -s -w -X github.com/prometheus/common/version.Version={version}
    versions:
      "3.15.0":
        digests:
          amd64: sha256:2a542df32eac02ee17b9d844fb2aa1de00dafa5476579ba8a3ba862e9d572ea0
          arm64: sha256:f1f90ec08e849d494ca66c611470afc50192f0355f1a61c33f2cbde02d067823
        recipe: {module_version: v0.315.0}
      "3.14.0":
        digests: {amd64: "sha256:f665c6da19eb7ba399c915d30c7d9793c9b417bf8a749b504bc470678631478d"}
        recipe: {module_version: v0.314.0}
      "3.13.4":
        digests:
          amd64: sha256:87f21a66f96c597a189cef8d640e8921b621fc17a9feff707c332c4f3b3ddd56
          arm64: sha256:ffa86c7d6e7f7e7dc8a79c81c5c2a6c9164464b79335f25613f4327c863b8489
        recipe: {module_version: v0.313.4}
      "3.13.2":
        digests: {amd64: "sha256:0e8c4d46101bd025ea8265e377d2caabc57f488fc1be1c367f37db69ea41be6f"}
        recipe: {module_version: v0.313.2}

  alertmanager:
    address: https://github.com/prometheus/alertmanager/releases/download/v{version}/
    file: alertmanager-{version}.linux-{arch}.tar.gz
    kind: tar
    strip: 1
    key_files: [alertmanager, amtool]
    recipe:
      type: go
      folder: alertmanager-{version}.linux-{arch}
      module: github.com/prometheus/alertmanager
      module_version: v{version}
      programs: {alertmanager: ./cmd/alertmanager, amtool: ./cmd/amtool}
      ldflags: -s -w -X github.com/prometheus/common/version.Version={version}
      # The module leaves out the built web pages that the program embeds.
      stubs: {ui/app/dist/index.html: "<!doctype html><title>Alertmanager</title><p>This build has no web pages; its API works.</p>\n"}
    versions:
      "0.34.1":
        digests:
          amd64: sha256:265b9d1e55ef0d5306a436018af6d2b686c2ce051f03d968f7464ecb1372a7e8
          arm64: sha256:d98d6cbaf52151c7e76e24355fec88b11cebcb9875d4cdd8b76ddce7a7e5535c
      "0.34.0":
        digests:
          amd64: sha256:19c75a11d8c03dc4ade7abdbddfb3a8f28c9e7b000d0849cda0cd71dffd74a03
          arm64: sha256:a96ef16598ddc58e84d28167b3352b30e3205698d76c56ef467e4504d7664da4

  grafana:
    address: https://dl.grafana.com/oss/release/
    file: grafana-{version}.linux-{arch}.tar.gz
    kind: tar
    strip: 1
    key_files: [bin/grafana, conf/defaults.ini, public/index.html]
    verify: ["bin/*", conf/defaults.ini]
    recipe: null
    no_recipe: it is in no package registry
    versions:
      "13.2.3":
        digests:
          amd64: sha256:6107ad27016296aac38e0d7ffa8753ab540b5541ad27e94790f771289d733235
          arm64: sha256:a2a41b960ba4c25e83140484e48813730d3c81891a128439a2a9d2df6eb3840e
        # From 13.2 on Prometheus is a plugin with a program of its own. Without it Grafana starts all the same, and shows nothing.
        key_files: &grafana_13_2_key_files
          [bin/grafana, conf/defaults.ini, public/index.html, data/plugins-bundled/prometheus/plugin.json]
        verify: &grafana_13_2_verify
          ["bin/*", conf/defaults.ini, data/plugins-bundled/prometheus/plugin.json, "data/plugins-bundled/prometheus/gpx_*"]
      "13.2.2":
        digests:
          amd64: sha256:9662c838a09824fdb072e5f6fbdd45b62cf541b20f3d609ea5011e6e5f544c8f
          arm64: sha256:7268f9a576f919f14e6263b344a85b6ac8d768fbda247910c43ce4e12c747a72
        key_files: *grafana_13_2_key_files
        verify: *grafana_13_2_verify
      "13.2.0":
        digests: {amd64: "sha256:4669384cdb0bb5b4a3f804927e57490d17f4cc47258cd1698fc124e99ee58265"}
        key_files: *grafana_13_2_key_files
        verify: *grafana_13_2_verify
      "12.3.0":
        digests:
          amd64: sha256:dd34d03f8dbf815f153b638b793e6ab1b9d205b7c0a15dddd851332f0c9ac01c
          arm64: sha256:d7823bb36a89d2f14a002e0a0332515936fd0e732313e0dc44b12da669ee5ff8

  kafka_python:
    # Both sources take the wheel by the package's name, on the control node.
    address: null
    file: kafka_python-{version}-py3-none-any.whl
    kind: wheel
    strip: 0
    key_files: [kafka/__init__.py, kafka/version.py]
    verify: ["kafka/**/*.py"]
    recipe:
      type: pip
      package: kafka-python
    versions:
      "3.0.12": {digests: {any: "sha256:67add72052e3ad0c37ed9963ebe2b1696adc7f063c64eaf19862c21b69a64a18"}}

  opensearch:
    # For the tests of log shipping only: the server as a library, without its security. Nothing of the collection installs it.
    address: null
    file: opensearch-{version}.tar.gz
    kind: tar
    strip: 1
    key_files: ["libs/opensearch-{version}.jar", "libs/transport-netty4-client-{version}.jar"]
    verify: ["libs/*.jar"]
    recipe:
      type: maven
      folder: opensearch-{version}/libs
      coordinates: ["org.opensearch:opensearch:{version}", "org.opensearch.plugin:transport-netty4-client:{version}"]
    versions:
      "2.19.3":
        digests: {}
        # The server does not start without the logging implementation, which its own artifact leaves out.
        recipe: {extra_coordinates: ["org.apache.logging.log4j:log4j-core:2.21.0"]}

  kafka_streams:
    # For the applications of the tests only; Kafka as it is assembled from a registry lacks it. Nothing of the collection installs it.
    address: null
    file: kafka_streams-{version}.tar.gz
    kind: tar
    strip: 1
    key_files: ["libs/kafka-streams-{version}.jar"]
    verify: ["libs/*.jar"]
    recipe:
      type: maven
      folder: kafka_streams-{version}/libs
      coordinates: ["org.apache.kafka:kafka-streams:{version}"]
    versions:
      "4.3.2": {digests: {}}

# What `make artifacts` stages from each source, and the variables that go with it; `for: tests` is left out for the demo, and
# `for: request` is staged only with --also.
stage:
  official:
    artifacts:
      - {component: kafka, version: "4.3.2"}
      - {component: jmx_exporter, version: "1.6.0"}
      - {component: kafka_python, version: "3.0.12"}
      - {component: node_exporter, version: "1.12.1"}
      - {component: prometheus, version: "3.13.4"}
      - {component: kafka_exporter, version: "1.9.0"}
      - {component: grafana, version: "13.2.3"}
      - {component: kafka, version: "3.9.2", for: tests}
      - {component: kafka, version: "4.3.1", for: tests}  # the default of the first release
      - {component: kafka, version: "4.4.0", for: tests}
      - {component: alertmanager, version: "0.34.1"}
      - {component: opensearch, version: "2.19.3", for: tests}
      - {component: kafka_streams, version: "4.3.2", for: tests}
    vars: {}
  registry:
    artifacts:
      - {component: kafka, version: "4.3.2"}
      - {component: jmx_exporter, version: "1.0.1"}
      - {component: kafka_python, version: "3.0.12"}
      - {component: node_exporter, version: "1.12.1"}
      - {component: prometheus, version: "3.13.4"}
      - {component: klag_exporter, version: "0.1.29", for: request}
      - {component: kafka, version: "3.9.2", for: tests}
      - {component: kafka, version: "4.3.1", for: tests}  # the default of the first release
      - {component: kafka, version: "4.4.0", for: tests}
      - {component: alertmanager, version: "0.34.1"}
      - {component: kafka_exporter, version: "1.9.0"}
      - {component: grafana, version: "13.2.3"}
      - {component: opensearch, version: "2.19.3", for: tests}
      - {component: kafka_streams, version: "4.3.2", for: tests}
    vars:
      jmx_exporter_version: "1.0.1"
      kafka_exporter_implementation: builtin
