version: "2"
run:
  build-tags: [integration]
linters:
  default: none
  enable: [depguard, errcheck, funlen, govet, ineffassign, lll, revive, staticcheck, unused]
  settings:
    depguard:
      rules:
        client:
          files: ["**/client/*.go", "!$test"]
          allow: [$gostd]
        cloud-sdks:
          files: [$all, "!**/objectstore/**", "!$test"]
          deny:
            - pkg: gocloud.dev
              desc: cloud SDKs must stay out of the embeddable root package
    funlen: {lines: 120, statements: 80}
    lll: {line-length: 120}
    revive:
      rules:
        - name: error-strings
        - name: package-comments
        - name: package-naming
          arguments: [{skip-collision-with-go-std: true}]
        - name: file-length-limit
          arguments: [{max: 900}]
    staticcheck:
      checks: [all, -ST1000, -ST1003, -ST1016, -ST1020, -ST1021, -ST1022, "-QF*"]
  exclusions:
    presets: [std-error-handling]
    rules:
      - path: _test\.go
        linters: [funlen, lll, errcheck] # test tables and inline models are long
      - source: "://"
        linters: [lll]
formatters:
  enable: [gofmt]
issues:
  max-issues-per-linter: 0
  max-same-issues: 0
