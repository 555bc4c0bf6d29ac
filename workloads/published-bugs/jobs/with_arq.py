"""Jobs in arq, with retries."""

import asyncio

import arq
import service

SETTINGS = arq.connections.RedisSettings("redis")


async def job(context: object, value: int) -> None:
    try:
        await asyncio.to_thread(service.record, value)
    except Exception as error:
        raise arq.Retry(defer=0.2) from error


async def send(value: int) -> None:
    pool = await arq.create_pool(SETTINGS)
    await pool.enqueue_job("job", value)
    await pool.aclose()


def enqueue(value: int) -> None:
    asyncio.run(send(value))


def work() -> None:
    arq.Worker([job], redis_settings=SETTINGS, job_timeout=3, max_tries=100, poll_delay=0.1).run()
