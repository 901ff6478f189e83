import { useState } from 'react'
import { callApi } from '../../api/client'
import { useApi, useCommand } from '../../api/query'
import { can } from '../../api/server-info'
import { confirmAction } from '../../components/confirm'
import { Dialog } from '../../components/dialog'
import { parseJson } from '../../lib/json'

// ClusterVariables manages the variables that are visible to all expressions.
export function ClusterVariables() {
  const query = { truncateValues: 'false' } // the editor saves these values
  const results = useApi('searchClusterVariables', { query, body: { page: { limit: 1000 } } }).data
  const [edited, edit] = useState<{ name: string; value: string; exists: boolean }>()
  const remove = (name: string) =>
    confirmAction({
      action: `Delete variable ${name}`,
      effect: 'Expressions can no longer read it. This cannot be undone.',
      run: () => callApi('deleteGlobalClusterVariable', { path: { name } }),
      success: `${name} is deleted.`,
    })
  const save = useCommand(async () => {
    const value = parseJson(edited!.value)
    if (edited!.exists) await callApi('updateGlobalClusterVariable', { path: { name: edited!.name }, body: { value } })
    else await callApi('createGlobalClusterVariable', { body: { name: edited!.name, value } })
    edit(undefined)
  })
  return (
    <section className="admin-section" aria-label="Cluster variables">
      <div className="flex-row title">
        <h1>Cluster variables</h1>
        <span className="grow" />
        {can('createGlobalClusterVariable') && (
          <button className="btn primary" onClick={() => edit({ name: '', value: '""', exists: false })}>
            Add a variable
          </button>
        )}
      </div>
      <div className="card">
        {results && !results.items.length ? (
          <p className="empty">
            <b>No cluster variables.</b>Expressions read them as camunda.vars.cluster.NAME.
          </p>
        ) : (
          <table className="grid">
            <thead>
              <tr>
                <th>Name</th>
                <th>Value</th>
                <th>Scope</th>
                <th>
                  <span className="faint">Actions</span>
                </th>
              </tr>
            </thead>
            <tbody>
              {results?.items.map((v) => (
                <tr key={`${v.scope} ${v.tenantId} ${v.name}`}>
                  <td className="truncate">
                    <b>{v.name}</b>
                  </td>
                  <td className="mono truncate">{v.value}</td>
                  <td>{v.scope === 'GLOBAL' ? 'Global' : v.tenantId}</td>
                  <td className="num">
                    {v.scope === 'GLOBAL' && can('updateGlobalClusterVariable', 'deleteGlobalClusterVariable') && (
                      <>
                        <button
                          className="btn small"
                          onClick={() => edit({ name: v.name, value: v.value, exists: true })}
                        >
                          Edit
                        </button>{' '}
                        <button className="btn small danger" onClick={() => remove(v.name)}>
                          Delete
                        </button>
                      </>
                    )}
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        )}
      </div>
      {edited && (
        <Dialog title={edited.exists ? edited.name : 'Add a variable'} onClose={() => edit(undefined)}>
          <form
            className="form"
            onSubmit={(e) => {
              e.preventDefault()
              save.mutate()
            }}
          >
            {!edited.exists && (
              <label className="field">
                <span>Name</span>
                <input
                  className="input"
                  required
                  autoFocus
                  value={edited.name}
                  onInput={(e) => edit({ ...edited, name: e.currentTarget.value })}
                />
              </label>
            )}
            <label className="field">
              <span>Value, as JSON</span>
              <textarea
                className="input mono"
                rows={6}
                spellCheck={false}
                value={edited.value}
                onInput={(e) => edit({ ...edited, value: e.currentTarget.value })}
              />
            </label>
            <div className="dialog-actions">
              <button className="btn primary" type="submit" disabled={save.isPending}>
                Save
              </button>
              <button className="btn" type="button" onClick={() => edit(undefined)}>
                Cancel
              </button>
            </div>
          </form>
        </Dialog>
      )}
    </section>
  )
}
