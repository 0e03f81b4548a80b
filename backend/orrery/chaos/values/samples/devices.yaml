# A device that a Pod claims. No driver prepares it.
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata: {name: NAME}
spec: {selectors: [{cel: {expression: 'device.driver == "NAME.example.com" && device.attributes["NAME.example.com"].cores > 1'}}]}
---
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata: {name: NAME}
spec:
  driver: NAME.example.com
  allNodes: true
  pool: {name: NAME, generation: 1, resourceSliceCount: 1}
  devices: [{name: gpu-0, attributes: {cores: {int: 8}, driver: {version: 1.2.3}}, capacity: {memory: {value: 80Gi}}}]
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata: {name: NAME}
spec: {spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: NAME, count: 1}}]}}}
---
apiVersion: v1
kind: Pod
metadata: {name: NAME}
spec:
  resourceClaims: [{name: gpu, resourceClaimTemplateName: NAME}]
  containers: [{name: work, image: nginx:1.27, resources: {claims: [{name: gpu}]}}]
