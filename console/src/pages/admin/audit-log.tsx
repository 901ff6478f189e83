import { useState } from 'react'
import { dateField, enumField, exactField, type FilterModel, keyField, textField } from '../../api/filter-model'
import { type FilterOf, type ItemOf, useList } from '../../api/list'
import { enums } from '../../api/routes'
import { can } from '../../api/server-info'
import { showsMultipleTenants, tenantQuery } from '../../api/tenant'
import { useFilter } from '../../api/use-filter'
import { Timestamp } from '../../components/cells'
import { DataList } from '../../components/data-list'
import { Dialog } from '../../components/dialog'
import { FilterBox } from '../../components/filter-box'
import { capitalize, formatEnum, formatFullDate } from '../../lib/format'
import { entityHref, suggestEntities } from './entity-kinds'
import { AdminSection, OptionalLink } from './layout'
import { suggestResources } from './resources'

type Entry = ItemOf<'searchAuditLogs'>
type Filter = FilterOf<'searchAuditLogs'>

// Entries about logins have the operation type UNKNOWN, because the API has none for them. A description starts with
// the event, as in "failed login from 192.0.2.1".
const loginEvent = (e: Entry) => e.operationType === 'UNKNOWN' && e.entityDescription?.split(' from ')[0]
const operations = enumField<Filter>('Operation', 'operationType', enums.AuditLogOperationTypeEnum)

const model: FilterModel<Filter> = {
  fields: {
    actor: exactField('Actor', 'actorId', suggestEntities('USER')),
    time: dateField('Time', 'timestamp'),
    operation: {
      ...operations,
      choices: operations.choices!.map((choice) => (choice === 'unknown' ? 'login' : choice)),
      toFilter: (values) => operations.toFilter(values.map((v) => (formatEnum(v) === 'login' ? 'unknown' : v))),
    },
    type: enumField('Entity type', 'entityType', enums.AuditLogEntityTypeEnum),
    entity: exactField('Entity ID or key', 'entityKey'),
    related: exactField('Related entity ID', 'relatedEntityKey'),
    details: textField('Details', 'entityDescription'),
    process: exactField('Process', 'processDefinitionId', suggestResources('PROCESS_DEFINITION')),
    instance: keyField('Instance key', 'processInstanceKey'),
    result: enumField('Result', 'result', enums.AuditLogResultEnum),
    category: enumField('Category', 'category', enums.AuditLogCategoryEnum),
    channel: enumField('Channel', 'inboundChannelType', ['MCP']),
    tool: textField('MCP tool', 'inboundChannelToolName'),
  },
  defaultKind: 'actor',
  hint: 'Username of the actor, or: operation assign, type role, result fail, time today',
}

const describeOperation = (e: Entry) =>
  capitalize(loginEvent(e) || `${formatEnum(e.operationType)} ${formatEnum(e.entityType)}`)
const instanceHref = (e: Entry) =>
  can('getProcessInstance') && e.processInstanceKey && `/instances/${e.processInstanceKey}`
const processHref = (e: Entry) =>
  can('searchProcessDefinitions') &&
  e.processDefinitionId &&
  `/processes/${encodeURIComponent(e.processDefinitionId)}${tenantQuery(e.tenantId ?? undefined)}`
const batchHref = (key: string | null) => can('getBatchOperation') && key && `/batches/${key}`

// targetHref returns the page that shows the entity of an entry, if the user can open one.
function targetHref(e: Entry) {
  const isMissing = e.operationType === (e.result === 'SUCCESS' ? 'DELETE' : 'CREATE')
  if (!e.entityKey || isMissing) return undefined
  switch (e.entityType) {
    case 'USER_TASK':
      return can('getUserTask') && `/tasks/${e.entityKey}`
    case 'BATCH':
      return batchHref(e.entityKey)
    case 'DECISION':
      return (
        can('getDecisionInstance') && e.decisionEvaluationKey && `/decisions/instances/${e.decisionEvaluationKey}-1`
      )
    case 'AUTHORIZATION':
      return (
        can('searchAuthorizations') &&
        e.relatedEntityKey &&
        `/admin/authorizations?owner=${encodeURIComponent(e.relatedEntityKey)}`
      )
    default:
      return entityHref(e.entityType, e.entityKey) || instanceHref(e) || processHref(e)
  }
}

const actorCell = (e: Entry) => (
  <>
    <OptionalLink href={e.actorId && entityHref(e.actorType, e.actorId)}>{e.actorId ?? 'anonymous'}</OptionalLink>{' '}
    {e.inboundChannelType && (
      <span className="pill">
        {e.inboundChannelType} {e.inboundChannelToolName}
      </span>
    )}
  </>
)

const relatedCell = ({ relatedEntityType: type, relatedEntityKey: id }: Entry) =>
  id && (
    <>
      <span className="muted">{formatEnum(type ?? '')}</span>{' '}
      <OptionalLink href={entityHref(type, id)}>{id}</OptionalLink>
    </>
  )

// AuditLog searches the whole audit log on the server.
export function AuditLog() {
  const state = useFilter(model)
  const list = useList('searchAuditLogs', {
    filter: state.filter,
    filterError: state.error,
    sort: [{ field: 'timestamp', order: 'DESC' }],
  })
  const [opened, open] = useState<Entry>()
  return (
    <AdminSection title="Audit log">
      <DataList
        label="Audit log entries"
        noun="entry"
        nouns="entries"
        list={list}
        rowKey={(e) => e.auditLogKey}
        onRowClick={open}
        toolbar={<FilterBox state={state} />}
        empty={state.terms.length ? undefined : <b>No entries.</b>}
        columns={[
          { header: 'Time', sort: 'timestamp', cell: (e) => <Timestamp time={e.timestamp} /> },
          { header: 'Actor', sort: 'actorId', cell: actorCell },
          {
            header: 'Operation',
            sort: 'operationType',
            cell: (e) => (
              <button onClick={() => open(e)}>
                <b>{describeOperation(e)}</b>
              </button>
            ),
          },
          {
            header: 'Entity',
            sort: 'entityKey',
            className: 'truncate',
            cell: (e) => <OptionalLink href={targetHref(e)}>{e.entityKey}</OptionalLink>,
          },
          { header: 'Related entity', className: 'truncate', cell: relatedCell },
          {
            header: 'Process',
            sort: 'processDefinitionId',
            className: 'truncate',
            cell: (e) => <OptionalLink href={processHref(e)}>{e.processDefinitionId}</OptionalLink>,
          },
          showsMultipleTenants() && { header: 'Tenant', sort: 'tenantId', cell: (e) => e.tenantId },
          { header: 'Details', className: 'truncate muted', cell: (e) => e.entityDescription },
          {
            header: 'Result',
            sort: 'result',
            cell: (e) => <span className={e.result === 'FAIL' ? 'error' : 'muted'}>{formatEnum(e.result)}</span>,
          },
        ]}
      />
      {opened && <EntryDialog entry={opened} onClose={() => open(undefined)} />}
    </AdminSection>
  )
}

// EntryDialog shows every field that an entry has.
function EntryDialog({ entry, onClose }: { entry: Entry; onClose: () => void }) {
  const links: Record<string, ReturnType<typeof targetHref>> = {
    entityKey: targetHref(entry),
    processInstanceKey: instanceHref(entry),
    processDefinitionId: processHref(entry),
    batchOperationKey: batchHref(entry.batchOperationKey),
  }
  const fields = Object.entries({ ...entry, timestamp: formatFullDate(entry.timestamp) }).filter(([, value]) => value)
  return (
    <Dialog title={describeOperation(entry)} onClose={onClose}>
      <dl className="key-values">
        {fields.map(([name, value]) => (
          <div key={name}>
            <dt>{capitalize(formatEnum(name.replace(/[A-Z]/g, '_$&'))).replace(/ id$/, ' ID')}</dt>
            <dd>
              <OptionalLink href={links[name]}>{value}</OptionalLink>
            </dd>
          </div>
        ))}
      </dl>
      <div className="dialog-actions">
        <button className="btn" autoFocus onClick={onClose}>
          Close
        </button>
      </div>
    </Dialog>
  )
}
