"""Jobs in Celery, with late acknowledgements and retries."""

import celery
import service

LEASE_SECONDS = 2

app = celery.Celery("jobs", broker="redis://redis")
app.conf.update(
    task_acks_late=True,
    task_reject_on_worker_lost=True,
    worker_enable_remote_control=False,
    broker_transport_options={
        "visibility_timeout": LEASE_SECONDS,
        "unacked_mutex_expire": LEASE_SECONDS,
        "unacked_restore_interval": 1,
        "unacked_restore_throttle": 1,
    },
)
job = app.task(service.record, autoretry_for=[Exception], max_retries=100, default_retry_delay=0.2)


def enqueue(value: int) -> None:
    job.delay(value)


def work() -> None:
    app.worker_main(["worker", "--concurrency=1", "--without-gossip", "--without-mingle", "--without-heartbeat"])
