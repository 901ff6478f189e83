import { type AnswerOf, type Operation, type Question, Refusal, ask } from './ask'
import { facts } from './facts'
import { readJson } from './json'
import { fromPage } from './login'
import { deploy } from './models'

// Stage is a cluster in the server's memory that lives as long as somebody uses it. Its clock stands still until it is moved.
export class Stage {
  clock = Date.now()
  private constructor(private readonly at: string) {}

  static async open(): Promise<Stage> {
    const answer = await fetch('/console/rehearsals', { method: 'POST', headers: fromPage })
    if (!answer.ok) throw new Refusal(answer.status, await answer.text())
    return new Stage(`/console/rehearsals/${(await readJson(answer)).id}`)
  }

  ask<O extends Operation>(operation: O, question: Question<O> = {}): Promise<AnswerOf<O>> {
    return ask(operation, question, undefined, this.at + '/v2')
  }

  // move sets the clock; what is due until then happens.
  async move(to: number) {
    this.clock = to
    await this.ask('pinClock', { body: { timestamp: Math.round(to) } })
  }

  // rest waits until nothing more happens by itself and gives the time of the next timer; undefined: there is none.
  async rest(): Promise<number | undefined> {
    const answer = await fetch(this.at + '/rest', { headers: fromPage })
    if (!answer.ok) throw new Refusal(answer.status, await answer.text())
    return (await readJson(answer)).due || undefined
  }

  close() {
    void fetch(this.at, { method: 'DELETE', keepalive: true, headers: fromPage }).catch(() => {})
  }
}

// check deploys files to an empty cluster in memory, so that they are held to what the real one holds them to. It gives the
// reasons why they would be refused.
export async function check(files: File[]): Promise<string | undefined> {
  if (!facts.rehearsals) return
  let stage: Stage
  try {
    stage = await Stage.open()
  } catch {
    return // all are taken: the deployment itself will tell
  }
  try {
    await deploy(files, stage)
  } catch (failure) {
    return (failure as Error).message
  } finally {
    stage.close()
  }
}
