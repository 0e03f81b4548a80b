# Services without a selector, and their endpoints.
apiVersion: v1
kind: Service
metadata: {name: NAME}
spec: {type: LoadBalancer, externalTrafficPolicy: Local, ports: [{name: http, port: 80}], externalIPs: [192.0.2.1], loadBalancerSourceRanges: [10.0.0.0/8]}
---
apiVersion: v1
kind: Service
metadata: {name: NAME-alias}
spec: {type: ExternalName, externalName: db.example.com}
---
apiVersion: v1
kind: Endpoints
metadata: {name: NAME}
subsets: [{addresses: [{ip: 10.0.9.1}], ports: [{name: http, port: 80}]}]
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: NAME, labels: {kubernetes.io/service-name: NAME}}
addressType: IPv4
endpoints: [{addresses: [10.0.9.2]}]
ports: [{name: http, port: 80}]
---
apiVersion: networking.k8s.io/v1
kind: ServiceCIDR
metadata: {name: NAME}
spec: {cidrs: [172.30.0.0/24]}
