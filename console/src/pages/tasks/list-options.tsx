import { useState } from 'react'
import { callApi } from '../../api/client'
import { containsText } from '../../api/filter-conditions'
import type { Suggest } from '../../api/filter-model'
import type { TaskView } from '../../api/task-filter'
import type { Task } from '../../api/tasks'
import { t } from '../../lib/i18n'
import { useUrlState } from '../../lib/url-state'
import { NameList, readNames } from './name-list'
import { TaskDialog } from './task-dialog'

const jobOrders = { creationTime: t('Oldest first'), '-creationTime': t('Newest first') }
const taskOrders = {
  dueDate: t('Due date'),
  '-priority': t('Priority'),
  followUpDate: t('Follow-up date'),
  creationDate: t('Oldest first'),
  '-creationDate': t('Newest first'),
  name: t('Name'),
  businessId: t('Business ID'),
}

// ordersOf returns the orders that the list of a view offers.
export const ordersOf = (view: TaskView) =>
  view === 'jobs' ? jobOrders : { ...(view === 'completed' && { '-completionDate': t('Completed') }), ...taskOrders }

// maxColumns is the server's limit.
const maxColumns = 20

// ColumnPicker selects the variables that are shown for each task. It suggests the variables of the sample.
export function ColumnPicker({ sample }: { sample?: Task }) {
  const [params, updateUrl] = useUrlState()
  const [isOpen, setOpen] = useState(false)
  const suggest: Suggest = async (text, signal) => {
    if (!sample) return { items: [], page: { totalItems: 0 } }
    const { userTaskKey, processInstanceKey: scopeKey } = sample
    const body = { filter: { name: containsText(text) }, page: { limit: 20 } }
    const { items, page } = await (sample.isJob
      ? callApi('searchVariables', { body: { ...body, filter: { ...body.filter, scopeKey } } }, signal)
      : callApi('searchUserTaskEffectiveVariables', { path: { userTaskKey }, body }, signal))
    return { items: items.map((v) => ({ value: v.name })), page }
  }
  const apply = (data: FormData) => {
    const column = readNames(data, 'column')
    if (column.length > maxColumns) throw new Error(t('Select at most {max} variables.', { max: maxColumns }))
    updateUrl({ column })
  }
  return (
    <>
      <button className="btn small" onClick={() => setOpen(true)}>
        {t('Columns')}
      </button>
      {isOpen && (
        <TaskDialog title={t('Columns')} action={t('Apply')} onSubmit={apply} onClose={() => setOpen(false)}>
          <NameList label={t('Variables')} name="column" initial={params.getAll('column')} suggest={suggest} />
        </TaskDialog>
      )}
    </>
  )
}
