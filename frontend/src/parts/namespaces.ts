/** The namespaces of the cluster's own Pods and of add-ons, which pictures leave out unless they are asked for. */
export const ADDON_NAMESPACES = /^(kube-.*|kubernetes-dashboard|monitoring|ingress-nginx)$/;
