# Replaces pytest with the k6 on this machine: --system compose.yaml,k6.yaml
x-faultline:
  load:
    shoppers:
      run: {local: k6 run --quiet --no-usage-report --address "" --vus 2 --duration 5s load.js}
