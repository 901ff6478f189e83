import { useEffect, useRef, useState } from 'react'
import { useIsFetching } from '@tanstack/react-query'
import { Link, useLocation } from 'wouter'
import { type Me, useMe } from '../../api/me'
import { type Task, type Which, byDue, filterOf, useCases, useTasks } from '../../api/tasks'
import { useAsk } from '../../api/query'
import { at, count, due, exact } from '../../api/words'
import { Name } from '../../parts/you'
import { Score } from '../../parts/score'
import { Week } from './week'
import { Work } from './work'
import './tasks.css'

// Tasks has the list on the left, and the chosen task with its form and where its case stands beside it.
export default function Tasks({ params }: { params: { key?: string } }) {
  const [, go] = useLocation()
  const me = useMe()
  const [wanted, setWhich] = useState<Which>()
  const mine = useNumber('mine', me)
  const open = useNumber('open', me)
  const which = wanted ?? (mine ? 'mine' : 'open')
  const [text, setText] = useState('')
  const { data: found, isPlaceholderData, isStale } = useTasks(which, me)
  const tasks = (which === 'mine' && !me.name ? [] : (found?.items ?? []))
  const cases = useCases(tasks)
  const shown = tasks.filter((t) => `${t.name} ${t.elementId} ${t.processName} ${cases[t.processInstanceKey]?.businessId}`.toLowerCase().includes(text.toLowerCase()))
  const groups: [string, Task[]][] = which === 'done' ? [['', shown]] : byDue(shown)
  const key = params.key
  const completed = useRef<string>(undefined) // the list may still contain this task
  const all = groups.flatMap(([, list]) => list).filter((t) => which === 'done' || t.userTaskKey !== completed.current)
  const isLoading = useIsFetching({ predicate: (query) => query.state.data === undefined }) > 0
  const first = isLoading || isPlaceholderData || isStale ? undefined : all[0]?.userTaskKey
  // Only the URL selects the open task, so a change of the list never replaces it.
  useEffect(() => {
    const isUnselected = !key && /\/tasks\/?$/.test(location.pathname)
    if (isUnselected && first && matchMedia('(min-width: 900px)').matches) go(`/tasks/${first}`, { replace: true })
  }, [key, first])
  const next = () => {
    completed.current = key
    const i = all.findIndex((t) => t.userTaskKey === key)
    const after = all[i + 1] ?? all[i - 1]
    go(after ? `/tasks/${after.userTaskKey}` : '/tasks')
  }
  return (
    <>
      <main className={params.key ? 'tasks one' : 'tasks'}>
        <section className="todo-list" aria-label="Tasks">
          <div className="head">
            <div className="seg" role="group" aria-label="Which tasks">
              <button aria-pressed={which === 'mine'} onClick={() => setWhich('mine')}>Mine {mine > 0 && count(mine)}</button>
              <button aria-pressed={which === 'open'} onClick={() => setWhich('open')}>Open {open > 0 && count(open)}</button>
              <button aria-pressed={which === 'done'} onClick={() => setWhich('done')}>Done</button>
            </div>
            <span className="faint">by {which === 'done' ? 'end' : 'due date'}</span>
          </div>
          <div className="filter" role="search">
            <input className="grow" aria-label="Filter tasks" data-key="/" placeholder="Filter by name, process or case" value={text} onInput={(e) => setText(e.currentTarget.value)} /><kbd>/</kbd>
          </div>
          <div className="groups">
            {groups.map(([name, list]) => (
              <div key={name}>
                {name && <h2>{name}</h2>}
                <ul>
                  {list.map((t) => (
                    <li key={t.userTaskKey} aria-current={t.userTaskKey === key} data-row>
                      <Link href={`/tasks/${t.userTaskKey}`}>
                        <span className="between"><b className="grow cut">{t.name || t.elementId}</b><When task={t} /></span>
                        <span className="between soft-line"><span className="grow cut">{t.processName || t.processDefinitionId} {cases[t.processInstanceKey]?.businessId}</span>{t.priority > 66 && <span className="pill wait">high</span>}</span>
                      </Link>
                    </li>
                  ))}
                </ul>
              </div>
            ))}
            {which === 'mine' && !me.name && <div className="ask-name"><p>Tasks are assigned to names. What is yours?</p><Name /></div>}
            {found && !shown.length && (which !== 'mine' || me.name) && <p className="empty"><b>{text ? 'No task has this in its name.' : which === 'done' ? 'Nothing is done yet.' : 'No task waits here.'}</b></p>}
          </div>
        </section>
        {key ? <Work key={key} task={key} me={me} onDone={next} /> : <section className="work"><p className="empty">{found && !all.length && <b>Nothing to do.</b>}</p></section>}
      </main>
      <Score><Week me={me} /></Score>
    </>
  )
}

const useNumber = (which: Which, me: Me) =>
  useAsk('searchUserTasks', { body: { filter: filterOf(which, me), page: { limit: 1 } } }, { when: which !== 'mine' || !!me.name }).data?.page.totalItems ?? 0

function When({ task }: { task: Task }) {
  if (task.completionDate) return <time title={exact(task.completionDate)}>{at(task.completionDate)}</time>
  if (!task.dueDate) return null
  const late = Date.parse(task.dueDate) < Date.now()
  return <time className={late ? 'hurt' : ''} title={exact(task.dueDate)}>{due(task.dueDate).replace(/^(due|today) /, '')}</time>
}
