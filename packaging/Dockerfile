# Usage: docker build -f packaging/Dockerfile -t tutti .
# make release makes the same image without Docker, for two architectures.
FROM golang:1.26 AS build
WORKDIR /src
COPY . .
RUN make build && install -d -m 0700 /empty/data && install -d -m 1777 /empty/tmp

FROM scratch
COPY --from=build /src/bin/tutti /tutti
COPY --from=build /etc/ssl/certs/ca-certificates.crt /etc/ssl/certs/ca-certificates.crt
COPY --from=build --chown=65532:65532 /empty/ /
ENV TUTTI_DATA=/data TUTTI_LISTEN=:8080 TUTTI_MANAGEMENT=:9600
USER 65532:65532
WORKDIR /data
VOLUME /data
EXPOSE 8080 9600 26500
HEALTHCHECK --interval=10s --timeout=5s --start-period=60s CMD ["/tutti", "health"]
ENTRYPOINT ["/tutti"]
CMD ["serve"]
