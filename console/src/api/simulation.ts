import { serverNow } from '../lib/clock'
import { type JsonObject, readJson } from '../lib/json'
import { ApiError, type ApiRequest, callApi, type Operation, type ResponseOf } from './client'
import { deploy, type WarningListener } from './deployments'
import { serverInfo } from './server-info'
import { fetchFromServer } from './session'

// SimulationCluster is a temporary in-memory cluster on the server. Its clock is pinned.
export class SimulationCluster {
  clock = serverNow()
  private constructor(private readonly baseUrl: string) {
    window.addEventListener('pagehide', this.close) // the server allows only a few simulations
  }

  static async open(): Promise<SimulationCluster> {
    const response = await fetchFromServer('/console/simulations', { method: 'POST' })
    if (!response.ok) throw new ApiError(response.status, await response.text())
    return new SimulationCluster(`/console/simulations/${(await readJson(response)).id}`)
  }

  readonly callApi = <O extends Operation>(operation: O, request: ApiRequest<O> = {}): Promise<ResponseOf<O>> => {
    return callApi(operation, request, undefined, this.baseUrl + '/v2')
  }

  // setClock sets the time in Unix milliseconds, which triggers all timers that are due.
  async setClock(to: number) {
    this.clock = to
    await this.callApi('pinClock', { body: { timestamp: Math.round(to) } })
  }

  // waitIdle waits until the cluster is idle and returns the due time of the next timer, if any.
  async waitIdle(): Promise<number | undefined> {
    const response = await fetchFromServer(this.baseUrl + '/idle')
    if (!response.ok) throw new ApiError(response.status, await response.text())
    return (await readJson(response)).due || undefined
  }

  readonly close = () => {
    window.removeEventListener('pagehide', this.close)
    void fetchFromServer(this.baseUrl, { method: 'DELETE', keepalive: true }).catch(() => {})
  }
}

// validateResources deploys the files to a temporary cluster and returns the rejection message, if any.
export async function validateResources(files: File[], onWarnings?: WarningListener): Promise<string | undefined> {
  if (!serverInfo.simulations) return
  let cluster: SimulationCluster
  try {
    cluster = await SimulationCluster.open()
  } catch {
    return // no simulation is available; the real deployment still validates
  }
  try {
    await deploy(files, cluster.callApi, '', onWarnings)
  } catch (failure) {
    return (failure as Error).message
  } finally {
    cluster.close()
  }
}

// simulateDecision evaluates a decision of a DMN file in a temporary cluster, so that it leaves no history.
export async function simulateDecision(xml: string, decisionDefinitionId: string, variables: JsonObject) {
  const cluster = await SimulationCluster.open()
  try {
    // The file is sent as UTF-8, whatever its XML declaration says.
    await deploy([new File([xml.replace(/^<\?xml[^>]*>/, '')], 'decision.dmn')], cluster.callApi)
    return await cluster.callApi('evaluateDecision', { body: { decisionDefinitionId, variables } })
  } finally {
    cluster.close()
  }
}
