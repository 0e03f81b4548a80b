# Gateway API: definitions of its four stable kinds, and a controller for the controllerName example.com/gateway-controller.
# The definitions have only the fields that the controller implements.
# Note: this is a part of Gateway API, with the controller example.com/gateway-controller; TLS, filters, timeouts, regular expressions, ReferenceGrant and other fields that it calls unknown are not simulated
#   kubectl apply -f examples/gateway-api.yaml
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: gatewayclasses.gateway.networking.k8s.io
  annotations: {api-approved.kubernetes.io: "unapproved, a part of Gateway API for Orrery"}
spec:
  group: gateway.networking.k8s.io
  scope: Cluster
  names: {plural: gatewayclasses, singular: gatewayclass, kind: GatewayClass, shortNames: [gc], categories: [gateway-api]}
  versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      additionalPrinterColumns:
        - {name: Controller, type: string, jsonPath: '.spec.controllerName'}
        - {name: Accepted, type: string, jsonPath: '.status.conditions[?(@.type=="Accepted")].status'}
        - {name: Age, type: date, jsonPath: '.metadata.creationTimestamp'}
      schema:
        openAPIV3Schema:
          type: object
          required: [spec]
          properties:
            status: {type: object, x-kubernetes-preserve-unknown-fields: true}
            spec:
              type: object
              required: [controllerName]
              properties:
                description: {type: string}
                controllerName:
                  type: string
                  x-kubernetes-validations: [{rule: self == oldSelf, message: Value is immutable}]
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: gateways.gateway.networking.k8s.io
  annotations: {api-approved.kubernetes.io: "unapproved, a part of Gateway API for Orrery"}
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names: {plural: gateways, singular: gateway, kind: Gateway, shortNames: [gtw], categories: [gateway-api]}
  versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      additionalPrinterColumns:
        - {name: Class, type: string, jsonPath: '.spec.gatewayClassName'}
        - {name: Address, type: string, jsonPath: '.status.addresses[*].value'}
        - {name: Programmed, type: string, jsonPath: '.status.conditions[?(@.type=="Programmed")].status'}
        - {name: Age, type: date, jsonPath: '.metadata.creationTimestamp'}
      schema:
        openAPIV3Schema:
          type: object
          required: [spec]
          properties:
            status: {type: object, x-kubernetes-preserve-unknown-fields: true}
            spec:
              type: object
              required: [gatewayClassName, listeners]
              properties:
                gatewayClassName: {type: string}
                listeners:
                  type: array
                  minItems: 1
                  maxItems: 64
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  items:
                    type: object
                    required: [name, port, protocol]
                    properties:
                      name: {type: string, minLength: 1}
                      protocol: {type: string}
                      port: {type: integer, minimum: 1, maximum: 65535}
                      hostname: {type: string, pattern: '^(\*\.)?[a-z0-9]([-a-z0-9.]*[a-z0-9])?$'}
                      allowedRoutes:
                        type: object
                        properties:
                          kinds:
                            type: array
                            items: {type: object, required: [kind], properties: {group: {type: string}, kind: {type: string}}}
                          namespaces:
                            type: object
                            properties:
                              from: {type: string, enum: [All, Selector, Same], default: Same}
                              selector:
                                type: object
                                properties:
                                  matchLabels: {type: object, additionalProperties: {type: string}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: httproutes.gateway.networking.k8s.io
  annotations: {api-approved.kubernetes.io: "unapproved, a part of Gateway API for Orrery"}
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names: {plural: httproutes, singular: httproute, kind: HTTPRoute, categories: [gateway-api]}
  versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      additionalPrinterColumns:
        - {name: Hostnames, type: string, jsonPath: '.spec.hostnames'}
        - {name: Age, type: date, jsonPath: '.metadata.creationTimestamp'}
      schema:
        openAPIV3Schema:
          type: object
          required: [spec]
          properties:
            status: {type: object, x-kubernetes-preserve-unknown-fields: true}
            spec:
              type: object
              properties:
                parentRefs:
                  type: array
                  items:
                    type: object
                    required: [name]
                    properties:
                      group: {type: string, default: gateway.networking.k8s.io}
                      kind: {type: string, default: Gateway}
                      namespace: {type: string}
                      name: {type: string}
                      sectionName: {type: string}
                      port: {type: integer, minimum: 1, maximum: 65535}
                hostnames:
                  type: array
                  items: {type: string, pattern: '^(\*\.)?[a-z0-9]([-a-z0-9.]*[a-z0-9])?$'}
                rules:
                  type: array
                  items:
                    type: object
                    properties:
                      name: {type: string}
                      backendRefs:
                        type: array
                        items:
                          type: object
                          required: [name, port]
                          properties:
                            group: {type: string, default: ""}
                            kind: {type: string, default: Service}
                            namespace: {type: string}
                            name: {type: string}
                            port: {type: integer, minimum: 1, maximum: 65535}
                            weight: {type: integer, minimum: 0, maximum: 1000000, default: 1}
                      matches:
                        type: array
                        items:
                          type: object
                          properties:
                            method: {type: string, enum: [GET, HEAD, POST, PUT, DELETE, CONNECT, OPTIONS, TRACE, PATCH]}
                            path:
                              type: object
                              properties:
                                type: {type: string, enum: [Exact, PathPrefix], default: PathPrefix}
                                value: {type: string, pattern: ^/, default: /}
                            headers:
                              type: array
                              maxItems: 16
                              items:
                                type: object
                                required: [name, value]
                                properties:
                                  type: {type: string, enum: [Exact], default: Exact}
                                  name: {type: string, maxLength: 256, pattern: '^[-A-Za-z0-9!#$%&''*+.^_`|~]+$'}
                                  value: {type: string, minLength: 1, maxLength: 4096}
                            queryParams:
                              type: array
                              items:
                                type: object
                                required: [name, value]
                                properties: {type: {type: string, enum: [Exact]}, name: {type: string}, value: {type: string}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: grpcroutes.gateway.networking.k8s.io
  annotations: {api-approved.kubernetes.io: "unapproved, a part of Gateway API for Orrery"}
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names: {plural: grpcroutes, singular: grpcroute, kind: GRPCRoute, categories: [gateway-api]}
  versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      additionalPrinterColumns:
        - {name: Hostnames, type: string, jsonPath: '.spec.hostnames'}
        - {name: Age, type: date, jsonPath: '.metadata.creationTimestamp'}
      schema:
        openAPIV3Schema:
          type: object
          required: [spec]
          properties:
            status: {type: object, x-kubernetes-preserve-unknown-fields: true}
            spec:
              type: object
              properties:
                parentRefs:
                  type: array
                  items:
                    type: object
                    required: [name]
                    properties:
                      group: {type: string, default: gateway.networking.k8s.io}
                      kind: {type: string, default: Gateway}
                      namespace: {type: string}
                      name: {type: string}
                      sectionName: {type: string}
                      port: {type: integer, minimum: 1, maximum: 65535}
                hostnames:
                  type: array
                  items: {type: string, pattern: '^(\*\.)?[a-z0-9]([-a-z0-9.]*[a-z0-9])?$'}
                rules:
                  type: array
                  items:
                    type: object
                    properties:
                      name: {type: string}
                      backendRefs:
                        type: array
                        items:
                          type: object
                          required: [name, port]
                          properties:
                            group: {type: string, default: ""}
                            kind: {type: string, default: Service}
                            namespace: {type: string}
                            name: {type: string}
                            port: {type: integer, minimum: 1, maximum: 65535}
                            weight: {type: integer, minimum: 0, maximum: 1000000, default: 1}
                      matches:
                        type: array
                        items:
                          type: object
                          properties:
                            headers:
                              type: array
                              maxItems: 16
                              items:
                                type: object
                                required: [name, value]
                                properties:
                                  type: {type: string, enum: [Exact], default: Exact}
                                  name: {type: string, maxLength: 256, pattern: '^[-A-Za-z0-9!#$%&''*+.^_`|~]+$'}
                                  value: {type: string, minLength: 1, maxLength: 4096}
                            method:
                              type: object
                              properties: {type: {type: string, enum: [Exact]}, service: {type: string}, method: {type: string}}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: gateway-controller, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: gateway-controller}
rules:
  - {apiGroups: [""], resources: [namespaces], verbs: [list, watch]}
  - {apiGroups: ["", discovery.k8s.io], resources: [services, endpointslices], verbs: [list, watch, create, patch]}
  - apiGroups: [gateway.networking.k8s.io]
    resources: [gatewayclasses, gateways, httproutes, grpcroutes]
    verbs: [list, watch]
  - apiGroups: [gateway.networking.k8s.io]
    resources: [gatewayclasses/status, gateways/status, httproutes/status, grpcroutes/status]
    verbs: [update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: gateway-controller}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: gateway-controller}
subjects: [{kind: ServiceAccount, name: gateway-controller, namespace: kube-system}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: gateway-controller, namespace: kube-system}
spec:
  strategy: {type: Recreate}  # only one Pod at a time may be the proxy
  selector: {matchLabels: {app: gateway-controller}}
  template:
    metadata: {labels: {app: gateway-controller}}
    spec:
      serviceAccountName: gateway-controller
      containers:
        - name: controller
          image: orrery.dev/gateway-controller:v1.0.0
          args: [--controller-name=example.com/gateway-controller]
