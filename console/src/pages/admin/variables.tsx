import { useState } from 'react'
import { ask } from '../../api/ask'
import { can } from '../../api/facts'
import { parseJson } from '../../api/json'
import { useAct, useAsk } from '../../api/query'
import { confirmAction } from '../../parts/confirm'
import { Dialog } from '../../parts/dialog'

// ClusterVariables are values that every expression can read.
export function ClusterVariables() {
  const query = { truncateValues: 'false' } // the editor saves these values
  const found = useAsk('searchClusterVariables', { query, body: { page: { limit: 1000 } } }).data
  const [edited, edit] = useState<{ name: string; value: string; made: boolean }>()
  const remove = (name: string) => confirmAction({
    action: `Delete variable ${name}`,
    effect: 'Expressions can no longer read it. This cannot be undone.',
    run: () => ask('deleteGlobalClusterVariable', { path: { name } }),
    success: `${name} is deleted.`,
  })
  const save = useAct(async () => {
    const value = parseJson(edited!.value) as never
    if (edited!.made) await ask('updateGlobalClusterVariable', { path: { name: edited!.name }, body: { value } })
    else await ask('createGlobalClusterVariable', { body: { name: edited!.name, value } })
    edit(undefined)
  })
  return (
    <section className="directory" aria-label="Cluster variables">
      <div className="between title"><h1>Cluster variables</h1><span className="grow" />{can('createGlobalClusterVariable') && <button className="btn main" onClick={() => edit({ name: '', value: '""', made: false })}>Add a variable</button>}</div>
      <div className="sheet">
        {found && !found.items.length ? <p className="empty"><b>There is none yet.</b>Expressions read them as camunda.vars.cluster.NAME.</p> : (
          <table className="grid">
            <thead><tr><th>Name</th><th>Value</th><th>For</th><th><span className="faint">Do</span></th></tr></thead>
            <tbody>
              {found?.items.map((v) => (
                <tr key={`${v.scope} ${v.tenantId} ${v.name}`}>
                  <td className="cut"><b>{v.name}</b></td><td className="mono cut">{v.value}</td><td>{v.scope === 'GLOBAL' ? 'everybody' : v.tenantId}</td>
                  <td className="num">{v.scope === 'GLOBAL' && can('updateGlobalClusterVariable', 'deleteGlobalClusterVariable') && <><button className="btn small" onClick={() => edit({ name: v.name, value: v.value, made: true })}>Change</button> <button className="btn small danger" onClick={() => remove(v.name)}>Delete</button></>}</td>
                </tr>
              ))}
            </tbody>
          </table>
        )}
      </div>
      {edited && (
        <Dialog title={edited.made ? edited.name : 'Add a variable'} onClose={() => edit(undefined)}>
          <form className="form" onSubmit={(e) => (e.preventDefault(), save.mutate())}>
            {!edited.made && <label className="field"><span>Name</span><input className="input" required autoFocus value={edited.name} onInput={(e) => edit({ ...edited, name: e.currentTarget.value })} /></label>}
            <label className="field"><span>Value, as JSON</span><textarea className="input mono" rows={6} spellCheck={false} value={edited.value} onInput={(e) => edit({ ...edited, value: e.currentTarget.value })} /></label>
            <div className="foot"><button className="btn main" type="submit" disabled={save.isPending}>Save</button><button className="btn" type="button" onClick={() => edit(undefined)}>Cancel</button></div>
          </form>
        </Dialog>
      )}
    </section>
  )
}
