"""Runs a job worker over gRPC. Arguments: address, BPMN file."""
import asyncio
import sys

from pyzeebe import Job, ZeebeClient, ZeebeWorker, create_insecure_channel
from pyzeebe.errors import ProcessDefinitionNotFoundError


async def main(address: str, model: str) -> None:
    channel = create_insecure_channel(grpc_address=address)
    client = ZeebeClient(channel)
    assert (await client.topology()).cluster_size == 1
    deployed = await client.deploy_resource(model)
    assert deployed.deployments[0].bpmn_process_id == "parcel"
    print("ok topology and deployment")

    worker = ZeebeWorker(channel, request_timeout=5000)
    worked, done = set(), asyncio.Event()

    async def once_more(error: Exception, job: Job, controller) -> None:
        await controller.set_failure_status(str(error))

    @worker.task(task_type="pack", exception_handler=once_more, max_jobs_to_activate=5)
    async def pack(job: Job, parcelId: str) -> dict:
        assert job.custom_headers["box"] == "small"
        worked.add(parcelId)
        if len(worked) == 20:
            done.set()
        return {"packed": True}

    working = asyncio.create_task(worker.work())
    for i in range(20):
        await client.run_process("parcel", variables={"parcelId": f"python-{i}"})
    await asyncio.wait_for(done.wait(), 60)
    print("ok 20 jobs")

    try:
        await client.run_process("missing")
        raise AssertionError("a process that is not there was started")
    except ProcessDefinitionNotFoundError:
        pass
    await client.publish_message(name="parcel arrived", correlation_key="nobody", time_to_live_in_milliseconds=1000)
    print("ok a refusal and a message")
    await worker.stop()
    working.cancel()
    print("all steps passed")


asyncio.run(main(sys.argv[1], sys.argv[2]))
