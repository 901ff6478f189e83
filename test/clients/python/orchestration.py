"""Runs the parcel scenario against CAMUNDA_REST_ADDRESS. Argument: BPMN file."""
import sys
from importlib.metadata import version

import camunda_orchestration_sdk as sdk


def step(text: str) -> None:
    print(f"ok {text}")


def taken(client: sdk.CamundaClient) -> sdk.ActivatedJobResult:
    jobs = client.activate_jobs(data=sdk.JobActivationRequest(type_="pack", timeout=30_000, max_jobs_to_activate=1, request_timeout=10_000, worker="python")).jobs
    assert len(jobs) == 1 and jobs[0].custom_headers.to_dict() == {"box": "small"}
    return jobs[0]


def start(client: sdk.CamundaClient, parcel: str) -> sdk.ProcessInstanceKey:
    data = sdk.ProcessCreationById.from_dict({"processDefinitionId": "parcel", "variables": {"parcelId": parcel}, "tags": ["kind:check"]})
    return client.create_process_instance(data=data).process_instance_key


def main(client: sdk.CamundaClient, model: str) -> None:
    assert client.get_topology().cluster_size == 1
    assert [p.process_definition_id for p in client.deploy_resources_from_files([model]).processes] == ["parcel"]
    step("topology and deployment")

    parcel = start(client, "python-1")
    client.fail_job(taken(client).job_key, data=sdk.JobFailRequest(error_message="the box is torn", retries=0))
    query = sdk.IncidentSearchQuery.from_dict({"filter": {"processInstanceKey": parcel, "state": "ACTIVE"}})
    [incident] = client.search_incidents(data=query).items
    assert incident.error_type == "JOB_NO_RETRIES" and "torn" in incident.error_message
    client.update_job(incident.job_key, data=sdk.JobUpdateRequest.from_dict({"changeset": {"retries": 2}}))
    client.resolve_incident(incident.incident_key)
    client.complete_job(taken(client).job_key, data=sdk.JobCompletionRequest.from_dict({"variables": {"packed": True}}))
    step("a job that fails, and its incident")

    query = sdk.UserTaskSearchQuery.from_dict({"filter": {"processInstanceKey": parcel, "state": "CREATED", "candidateGroup": "shipping"}})
    [task] = client.search_user_tasks(data=query).items
    client.assign_user_task(task.user_task_key, data=sdk.UserTaskAssignmentRequest(assignee="ada"))
    assert client.get_user_task(task.user_task_key).assignee == "ada"
    client.complete_user_task(task.user_task_key, data=sdk.UserTaskCompletionRequest.from_dict({"variables": {"address": "fine"}}))
    try:
        client.complete_user_task(task.user_task_key)
        raise AssertionError("a task was completed twice")
    except sdk.errors.ApiError as refused:
        assert refused.status_code in (404, 409)
    step("the user task, and a refusal")

    client.publish_message(data=sdk.MessagePublicationRequest.from_dict(
        {"name": "parcel arrived", "correlationKey": "python-1", "timeToLive": 60_000, "variables": {"door": "back"}}))
    done = client.get_process_instance(parcel)
    assert done.state == "COMPLETED" and done.tags == ["kind:check"]
    query = sdk.SearchVariablesData.from_dict(
        {"filter": {"processInstanceKey": parcel, "name": {"$in": ["door", "address", "packed"]}}, "sort": [{"field": "name", "order": "DESC"}]})
    assert [(v.name, v.value) for v in client.search_variables(data=query).items] == [("packed", "true"), ("door", '"back"'), ("address", '"fine"')]
    step("the message, and the variables")

    keys, found, after = [start(client, f"python-many-{i}") for i in range(7)], [], {}
    while len(found) < 7:
        query = sdk.ProcessInstanceSearchQuery.from_dict({"filter": {"processInstanceKey": {"$in": keys}},
                                                          "sort": [{"field": "processInstanceKey", "order": "DESC"}], "page": {"limit": 3, **after}})
        page = client.search_process_instances(data=query)
        assert page.page.total_items == 7 and page.items
        found += [i.process_instance_key for i in page.items]
        after = {"after": page.page.end_cursor}
    assert found == sorted(keys, reverse=True)
    client.cancel_process_instance(keys[0], data=None)  # this version of the client cannot leave it out
    assert client.get_process_instance(keys[0]).state == "TERMINATED"
    step("filters, pages and a cancellation")

    assert client.get_system_configuration().job_metrics.enabled
    assert client.evaluate_expression(data=sdk.ExpressionEvaluationRequest(expression="=1 + 2")).result == 3
    assert client.search_jobs().items
    # Version 9.0.1 cannot parse a null enum, and requires extensionProperties, which neither 8.9 nor 8.10 defines.
    if not version("camunda-orchestration-sdk").startswith("9."):
        assert client.search_audit_logs().items and client.search_message_subscriptions().items
    assert client.search_correlated_message_subscriptions().items
    variable = sdk.CreateClusterVariableRequest.from_dict({"name": "limits", "value": {"max": 5}})
    assert client.create_global_cluster_variable(data=variable).value == '{"max":5}'
    assert [v.name for v in client.search_cluster_variables().items] == ["limits"]
    step("responses that have more required fields in 8.10")
    print("all steps passed")


with sdk.CamundaClient() as connected:
    main(connected, sys.argv[1])
