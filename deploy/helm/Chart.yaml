apiVersion: v2
name: actormesh-service
description: Deploys an Actormesh application with a configurable name, image and number of nodes
type: application
# build-config/release replaces this placeholder.
version: 0.0.0
kubeVersion: ">=1.27.0-0"
