<?xml version="1.0" encoding="UTF-8"?>
<!-- Narayana's usual recovery of XA transactions, but every few seconds and not every two minutes. -->
<properties>
  <entry key="ObjectStoreEnvironmentBean.objectStoreDir">/var/lib/faultline/xa</entry>
  <entry key="CoreEnvironmentBean.nodeIdentifier">1</entry>
  <entry key="CoordinatorEnvironmentBean.transactionStatusManagerEnable">false</entry>
  <entry key="JTAEnvironmentBean.xaRecoveryNodes">1</entry>
  <entry key="JTAEnvironmentBean.orphanSafetyInterval">2000</entry>
  <entry key="JTAEnvironmentBean.xaResourceOrphanFilterClassNames">
    com.arjuna.ats.internal.jta.recovery.arjunacore.JTATransactionLogXAResourceOrphanFilter
    com.arjuna.ats.internal.jta.recovery.arjunacore.JTANodeNameXAResourceOrphanFilter
    com.arjuna.ats.internal.jta.recovery.arjunacore.JTAActionStatusServiceXAResourceOrphanFilter
  </entry>
  <entry key="RecoveryEnvironmentBean.periodicRecoveryPeriod">2</entry>
  <entry key="RecoveryEnvironmentBean.recoveryBackoffPeriod">1</entry>
  <entry key="RecoveryEnvironmentBean.recoveryListener">false</entry>
  <entry key="RecoveryEnvironmentBean.recoveryModuleClassNames">
    com.arjuna.ats.internal.arjuna.recovery.AtomicActionRecoveryModule
    com.arjuna.ats.internal.jta.recovery.arjunacore.XARecoveryModule
  </entry>
</properties>
