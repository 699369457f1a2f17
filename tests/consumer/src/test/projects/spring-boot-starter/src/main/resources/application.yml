actormesh:
  services:
    greeter:
      deadline: 10s
management:
  endpoints.web.exposure.include: health,metrics
  endpoint.health:
    probes.enabled: true
    show-components: always
    group.readiness.include: readinessState,mesh
