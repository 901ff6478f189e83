apiVersion: v2
name: tutti
description: Workflow engine for BPMN and DMN, compatible with Camunda 8
type: application
# make release fills in both versions.
version: 0.0.0
appVersion: "unreleased"
kubeVersion: ">=1.28.0-0"
home: https://github.com/tutti-io/tutti
